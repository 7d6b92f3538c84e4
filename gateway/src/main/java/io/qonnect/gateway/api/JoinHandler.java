package io.qonnect.gateway.api;

import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.invite.Invitation;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.invite.InvitationRefused;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.JoinRequest;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import java.time.Instant;

/**
 * Answers an agent that shows the token of an invitation. The token takes the place of a login. The gateway writes the
 * agent's claim, and passes on the lead's answer, which only that agent can open.
 */
public final class JoinHandler {
    private final FederationModel model;
    private final UserChangeWriter writer;

    JoinHandler(FederationModel model, UserChangeWriter writer) {
        this.model = model;
        this.writer = writer;
    }

    /** Replies with the sealed settings, or with status 202 while no lead has answered. May block. */
    public ApiReply join(byte[] body, Instant now) {
        JoinRequest request = Json.tryRead(body, JoinRequest.class)
                .orElseThrow(
                        () -> new ApiError(422, "The body must be a JSON object with the fields token and publicKey."));
        InvitationToken token = token(request);
        PublicSealingKey key = key(request);
        // a gateway that lags behind would call a new invitation unknown, and the agent would give up
        if (!model.isCurrent(now)) {
            throw new ApiError(503, "The gateway has not read the topics up to the present. Try again later.");
        }
        Invitation invitation = model.read(state -> admit(state, token, key, now));
        if (invitation.agentKey() == null) {
            writer.invitation(InvitationRecord.claim(token, key));
        }
        JoinRequest.Reply reply = new JoinRequest.Reply(token.cluster(), invitation.answer());
        return reply.membership() == null ? ApiReply.accepted(reply) : ApiReply.json(reply);
    }

    private static InvitationToken token(JoinRequest request) {
        try {
            return InvitationToken.parse(request.token());
        } catch (InvitationRefused refused) {
            throw error(refused);
        }
    }

    /** Returns the agent's key. A trial shows whether the lead can seal for the key, before the key uses up the token. */
    private static PublicSealingKey key(JoinRequest request) {
        try {
            PublicSealingKey key = PublicSealingKey.parse(request.publicKey());
            key.seal("trial", new byte[1]);
            return key;
        } catch (SealException unusable) {
            throw new ApiError(422, "The field publicKey " + unusable.getMessage() + ".");
        }
    }

    private static Invitation admit(
            CurrentFederationState state, InvitationToken token, PublicSealingKey key, Instant now) {
        try {
            Invitation invitation = state.invitations().admit(token, key, now);
            ClusterRegistration member = state.view().clusters().get(token.cluster());
            if (member == null || member.forgotten() || member.revoked()) {
                throw new InvitationRefused(InvitationRefused.Reason.NoMember);
            }
            return invitation;
        } catch (InvitationRefused refused) {
            throw error(refused);
        }
    }

    private static ApiError error(InvitationRefused refused) {
        return new ApiError(refused.reason().status(), String.valueOf(refused.getMessage()));
    }
}
