package io.qonnect.kb.invite;

import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.seal.PublicSealingKey;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code invitations}: one of the three steps of an invitation. The command line offers, the gateway
 * claims for an agent's key, and the lead answers.
 *
 * @param tokenHash the {@link InvitationToken#hash} of the invitation
 * @param offer what the invitation grants; null in the later steps
 * @param agentKey the key of the agent that showed the token; null in an offer
 * @param answer the {@link Membership}, sealed for {@code agentKey}; null in the earlier steps
 */
public record InvitationRecord(
        String cluster,
        String tokenHash,
        @Nullable Offer offer,
        @Nullable PublicSealingKey agentKey,
        @Nullable String answer) {
    /** The CloudEvents type of the records. */
    public static final String TYPE = "io.qonnect.invitation.v1";

    public InvitationRecord {
        DnsLabel.require("cluster", cluster);
    }

    /**
     * What an invitation grants.
     *
     * @param validSeconds how long the token holds, from the time at which the broker appended the offer
     * @param bootstrapServers where the agent reaches Kafka
     * @param sealedSecurity the agent's Kafka client settings, sealed for the federation; null = Kafka asks for nothing
     */
    public record Offer(
            long validSeconds,
            String bootstrapServers,
            @Nullable String sealedSecurity) {}

    public static InvitationRecord offer(InvitationToken token, Offer offer) {
        return new InvitationRecord(token.cluster(), token.hash(), offer, null, null);
    }

    public static InvitationRecord claim(InvitationToken token, PublicSealingKey agentKey) {
        return new InvitationRecord(token.cluster(), token.hash(), null, agentKey, null);
    }
}
