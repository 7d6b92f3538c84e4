package io.qonnect.kb.invite;

import io.qonnect.kb.seal.PublicSealingKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's newest invitation.
 *
 * @param agentKey the key of the first claim, which alone gets the settings; null = nobody has shown the token
 * @param answer the {@link Membership}, sealed for that key; null = no lead has answered
 */
public record Invitation(
        String cluster,
        String tokenHash,
        Instant expires,
        InvitationRecord.Offer offer,
        @Nullable PublicSealingKey agentKey,
        @Nullable String answer) {
    boolean isExpired(Instant now) {
        return !now.isBefore(expires);
    }
}
