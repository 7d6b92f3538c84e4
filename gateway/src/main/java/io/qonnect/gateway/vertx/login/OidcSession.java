package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.access.Grants;
import io.qonnect.gateway.access.User;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's session, made from the claims of an OpenID provider. A browser keeps the session in an encrypted cookie, so
 * the replicas share no state.
 *
 * @param subject the provider's own, permanent name of the user
 * @param groups only the groups that a grant names, which keeps the cookie small
 * @param since when the claims were received
 * @param refreshToken null = the session cannot be renewed
 */
record OidcSession(
        String subject,
        String name,
        List<String> groups,
        Instant since,
        Instant expires,
        @Nullable String refreshToken) {
    /** Takes the user from the claims of a verified token. */
    static OidcSession of(JsonNode claims, OidcSettings settings, Instant now, @Nullable String refreshToken) {
        String subject = claims.path("sub").asText();
        JsonNode name = claims.path(settings.userClaim());
        // An unverified email address is not used as the name, because many providers let users enter any address.
        // Kubernetes has the same rule.
        boolean unverified = settings.userClaim().equals("email")
                && claims.has("email_verified")
                && !claims.path("email_verified").asBoolean();
        JsonNode groups = claims.path(settings.groupsClaim());
        return new OidcSession(
                subject,
                name.isTextual() && !name.asText().isBlank() && !unverified ? name.asText() : "sub:" + subject,
                (groups.isArray() ? groups.valueStream() : Stream.of(groups))
                        .filter(JsonNode::isTextual)
                        .map(JsonNode::asText)
                        .filter(settings.grants()::mentions)
                        .distinct()
                        .toList(),
                now,
                Instant.ofEpochSecond(claims.path("exp").asLong()),
                refreshToken);
    }

    static Optional<OidcSession> open(String cookie, CookieCipher cipher) {
        return cipher.open(cookie).flatMap(json -> {
            try {
                return Optional.of(Json.mapper().readValue(json, OidcSession.class));
            } catch (JsonProcessingException ofAnotherVersion) {
                return Optional.empty();
            }
        });
    }

    String seal(CookieCipher cipher) {
        return cipher.seal(Json.mapper().valueToTree(this).toString());
    }

    boolean isValid(Instant now) {
        return now.isBefore(expires);
    }

    /**
     * Whether the session should be renewed, which is the case in the last quarter of its lifetime. Renewing this early
     * leaves the browser with a valid session if the renewal fails, so that another replica can still renew it.
     */
    boolean isRenewalDue(Instant now) {
        return !now.isBefore(beforeEnd(4));
    }

    /**
     * Returns the session's user with their rights. If renewal is possible but not due yet, the user expires after
     * seven eighths of the session's lifetime. That ends the user's event streams, so even an idle tab reconnects and
     * renews the session in time.
     */
    User user(Grants grants, Instant now) {
        return new User(
                name, grants.of(name, groups), refreshToken == null || isRenewalDue(now) ? expires : beforeEnd(8));
    }

    private Instant beforeEnd(int fraction) {
        return expires.minus(Duration.between(since, expires).dividedBy(fraction));
    }

    @Override
    public String toString() {
        return name + " until " + expires;
    }
}
