package io.qonnect.kb.invite;

import org.jspecify.annotations.Nullable;

/**
 * The body of a request to the gateway's {@value #PATH}.
 *
 * @param token the text of an {@link InvitationToken}
 * @param publicKey the text of the agent's {@link PublicSealingKey}
 */
public record JoinRequest(String token, String publicKey) {
    public static final String PATH = "/api/v1/join";

    /**
     * The gateway's reply to a token that holds.
     *
     * @param membership the {@link Membership}, sealed for the agent's key; null = no lead has answered yet
     */
    public record Reply(String cluster, @Nullable String membership) {}

    @Override
    public String toString() {
        return "a request to join";
    }
}
