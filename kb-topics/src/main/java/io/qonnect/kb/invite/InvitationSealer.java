package io.qonnect.kb.invite;

import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Seals an agent's Kafka settings on their way: from the command line to the leads, and from the lead to the agent. The
 * place of each envelope names cluster and token, so a lead opens no other ciphertext for an agent, such as a Secret.
 */
public final class InvitationSealer {
    private InvitationSealer() {}

    private record Security(Map<String, String> settings) {}

    /** Seals Kafka client settings for the leads, as an offer holds them. */
    public static String sealOffer(InvitationToken token, Map<String, String> security, PublicSealingKey federation)
            throws SealException {
        return federation.seal(offerPlace(token.cluster(), token.hash()), Json.bytes(new Security(security)));
    }

    /**
     * Returns the lead's answer to a claimed invitation.
     *
     * @param keys the federation's keys; empty = the lead has none
     */
    public static InvitationRecord answer(Invitation claimed, Optional<Keyring> keys, String profile, String systemId)
            throws SealException {
        PublicSealingKey agentKey = Objects.requireNonNull(claimed.agentKey());
        Membership membership = new Membership(
                claimed.cluster(),
                claimed.tokenHash(),
                claimed.offer().bootstrapServers(),
                security(claimed, keys),
                profile,
                systemId);
        String sealed = agentKey.seal(answerPlace(claimed.cluster(), claimed.tokenHash()), Json.bytes(membership));
        return new InvitationRecord(claimed.cluster(), claimed.tokenHash(), null, agentKey, sealed);
    }

    private static Map<String, String> security(Invitation invitation, Optional<Keyring> keys) throws SealException {
        String sealed = invitation.offer().sealedSecurity();
        if (sealed == null) {
            return Map.of();
        }
        Keyring keyring = keys.orElseThrow(
                () -> new SealException(SealException.Reason.UnknownKey, "is sealed, and this lead has no keys"));
        return read(
                        keyring.open(offerPlace(invitation.cluster(), invitation.tokenHash()), Envelope.parse(sealed)),
                        Security.class)
                .settings();
    }

    /** Opens the lead's answer with the agent's key. */
    public static Membership openAnswer(InvitationToken token, String answer, SealingKey agentKey)
            throws SealException {
        return read(
                agentKey.open(answerPlace(token.cluster(), token.hash()), Envelope.parse(answer)), Membership.class);
    }

    private static <T> T read(byte[] content, Class<T> type) throws SealException {
        return Json.tryRead(content, type)
                .orElseThrow(
                        () -> new SealException(SealException.Reason.Malformed, "does not hold an agent's settings"));
    }

    private static String offerPlace(String cluster, String tokenHash) {
        return "invitation:" + cluster + "/" + tokenHash;
    }

    private static String answerPlace(String cluster, String tokenHash) {
        return "membership:" + cluster + "/" + tokenHash;
    }
}
