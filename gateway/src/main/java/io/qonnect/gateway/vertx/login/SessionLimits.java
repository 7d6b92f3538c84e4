package io.qonnect.gateway.vertx.login;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The limits that an operator sets for the sessions of browsers, beside those of the provider.
 *
 * @param renewAfter the longest time for which a session works without a renewal; null = as long as its ID token
 * @param maxAge the time after which a user must log in again; null = when the provider says so
 */
record SessionLimits(
        @Nullable Duration renewAfter, @Nullable Duration maxAge) {
    /** Returns a session that expires no later than {@code renewAfter} allows. */
    OidcSession shorten(OidcSession session) {
        return renewAfter == null
                ? session
                : session.withValidity(
                        session.since(),
                        earlier(session.expires(), session.since().plus(renewAfter)));
    }

    boolean isTooOld(OidcSession session, Instant now) {
        return !now.isBefore(end(session));
    }

    Instant streamsEnd(OidcSession session, Instant now) {
        return earlier(session.streamsEnd(now), end(session));
    }

    private Instant end(OidcSession session) {
        return maxAge == null ? Instant.MAX : session.login().at().plus(maxAge);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
