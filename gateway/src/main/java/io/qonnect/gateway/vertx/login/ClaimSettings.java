package io.qonnect.gateway.vertx.login;

/**
 * How the claims of a provider become a user's name and groups.
 *
 * @param requireVerifiedEmail whether an address is no name unless the provider says that it is verified
 */
record ClaimSettings(String userClaim, String groupsClaim, boolean requireVerifiedEmail) {
    boolean namesUsersByEmail() {
        return userClaim.equals(UserClaims.EMAIL);
    }
}
