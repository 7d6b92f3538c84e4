package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A user's session, made from the claims of an OpenID provider. A browser keeps the session in an encrypted cookie, so
 * the replicas share no state. Releases read each other's cookies, so new fields must be optional.
 *
 * @param subject the provider's own, permanent name of the user
 * @param groups only the groups that a grant names, which keeps the cookie small
 * @param since when the claims were received
 * @param refreshToken null = the session cannot be renewed
 * @param origin the login that began the session; null = the cookie does not say
 * @param needsUserInfo whether the name or the groups came from the UserInfo endpoint; null = no
 * @param arrived which claims arrived; null = a grant applied to them
 */
record OidcSession(
        String subject,
        String name,
        List<String> groups,
        Instant since,
        Instant expires,
        @Nullable String refreshToken,
        @Nullable Origin origin,
        @Nullable Boolean needsUserInfo,
        @Nullable String arrived) {
    /** A login, which all renewals of its session share. */
    record Origin(String id, Instant at) {}

    /** Takes the user from verified claims, as a session that cannot be renewed. */
    static OidcSession of(UserClaims claims, OidcSettings settings, Instant now, Instant expires) {
        return new OidcSession(claims.subject(), claims.name(), List.of(), now, expires, null, null, null, null)
                .withGroupsOf(claims, settings);
    }

    OidcSession withGroupsOf(UserClaims claims, OidcSettings settings) {
        List<String> granted =
                claims.groups().stream().filter(settings.grants()::mentions).toList();
        boolean hasRights = settings.rightsOf(subject, name, granted).mayViewClusters();
        return new OidcSession(
                subject,
                name,
                granted,
                since,
                expires,
                refreshToken,
                origin,
                needsUserInfo,
                hasRights ? null : claims.describe());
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

    /** Returns the login that began the session. For a cookie without one, the last renewal counts as the login. */
    Origin login() {
        return origin != null ? origin : new Origin(Digests.text(subject + " " + since), since);
    }

    boolean dependsOnUserInfo() {
        return Boolean.TRUE.equals(needsUserInfo);
    }

    OidcSession withLogin(Origin login) {
        return new OidcSession(subject, name, groups, since, expires, refreshToken, login, needsUserInfo, arrived);
    }

    OidcSession withRefreshToken(@Nullable String token) {
        return new OidcSession(subject, name, groups, since, expires, token, origin, needsUserInfo, arrived);
    }

    OidcSession withUserInfoNeeded() {
        return new OidcSession(subject, name, groups, since, expires, refreshToken, origin, true, arrived);
    }

    OidcSession withValidity(Instant from, Instant until) {
        return new OidcSession(subject, name, groups, from, until, refreshToken, origin, needsUserInfo, arrived);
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
     * Returns when the user's event streams end. If renewal is possible but not due yet, that is after seven eighths of
     * the session's lifetime, so that even an idle tab reconnects and renews the session in time.
     */
    Instant streamsEnd(Instant now) {
        return refreshToken == null || isRenewalDue(now) ? expires : beforeEnd(8);
    }

    private Instant beforeEnd(int fraction) {
        return expires.minus(Duration.between(since, expires).dividedBy(fraction));
    }

    /** Returns the session's user with their rights, and with the reason if there are none. */
    User user(OidcSettings settings, Instant until) {
        Rights rights = settings.rightsOf(subject, name, groups);
        return new User(
                name,
                rights,
                until,
                rights.mayViewClusters()
                        ? null
                        : "No grant names " + SafeText.quoted(name) + " or one of your groups. "
                                + (arrived == null
                                        ? "Sign in again to see which claims the provider sends."
                                        : arrived));
    }

    @Override
    public String toString() {
        return name + " until " + expires;
    }
}
