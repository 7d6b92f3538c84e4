package io.qonnect.kb.invite;

import java.util.Map;

/**
 * The settings that an agent gets for its invitation, and keeps.
 *
 * @param tokenHash the {@link InvitationToken#hash} of that invitation
 * @param security Kafka client settings, with the agent's credentials
 * @param profile the leads' {@code QONNECT_PROFILE}
 * @param systemId the leads' {@code QONNECT_SYSTEM_ID}
 */
public record Membership(
        String cluster,
        String tokenHash,
        String bootstrapServers,
        Map<String, String> security,
        String profile,
        String systemId) {
    public Membership {
        security = Map.copyOf(security == null ? Map.of() : security);
    }

    @Override
    public String toString() {
        return "the membership of " + cluster;
    }
}
