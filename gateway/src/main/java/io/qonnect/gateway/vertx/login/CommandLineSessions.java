package io.qonnect.gateway.vertx.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.gateway.access.User;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of {@code qonnect login}. The command line keeps two texts that only gateways can read: a token for its requests, and one that renews the session. It never holds a token of the provider, so what it keeps is useless at other services.
 */
final class CommandLineSessions {
    private static final String TOKEN_PREFIX = "qonnect.";
    private static final String FOREIGN =
            "The session is not one of this gateway, or the gateway has a new cookie key.";

    private final OidcSettings settings;
    private final InstantSource clock;
    private final SealedRecords<OidcSession> tokens;
    private final SealedRecords<Renewal> renewals;

    /** The logins that have ended at this replica. Other replicas accept their tokens until these expire. */
    private final Cache<String, Boolean> loggedOut =
            Caffeine.newBuilder().maximumSize(20_000).build();

    /**
     * What the command line keeps.
     *
     * @param refreshToken null = the session cannot be renewed
     */
    record Credentials(String token, @Nullable String refreshToken) {}

    /**
     * The content of a refresh token.
     *
     * @param byDeviceCode whether the provider gave its refresh token to the client for device codes
     */
    record Renewal(OidcSession session, boolean byDeviceCode) {
        OidcProvider client(OidcProvider provider) {
            return byDeviceCode ? provider.forDevices() : provider;
        }
    }

    CommandLineSessions(OidcSettings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        tokens = new SealedRecords<>(settings.seal(), "command line token", OidcSession.class);
        renewals = new SealedRecords<>(settings.seal(), "command line renewal", Renewal.class);
    }

    /** Whether a bearer token is of such a session, and not of the provider. */
    static boolean isToken(String token) {
        return token.startsWith(TOKEN_PREFIX);
    }

    Credentials issue(OidcSession session, boolean byDeviceCode) {
        return new Credentials(
                TOKEN_PREFIX + tokens.seal(session.withRefreshToken(null)),
                session.refreshToken() == null ? null : renewals.seal(new Renewal(session, byDeviceCode)));
    }

    /** Returns the user of a token, or throws {@link LoginRefused}. */
    User user(String token) {
        OidcSession session =
                settings.sessions().shorten(open(token).orElseThrow(() -> new LoginRefused(FOREIGN, null)));
        requireNotEnded(session);
        if (!session.isValid(clock.instant())) {
            throw new LoginRefused("The session has expired.", null);
        }
        return session.user(settings, settings.sessions().streamsEnd(session, clock.instant()));
    }

    /** Renews a session with the user's present claims. Throws or fails with {@link LoginRefused} if the session has ended. */
    Future<Credentials> renew(String refreshToken, OidcProvider provider) {
        Renewal renewal = renewals.open(refreshToken).orElseThrow(() -> new LoginRefused(FOREIGN, null));
        OidcSession session = renewal.session();
        requireNotEnded(session);
        return renewal.client(provider)
                .renew(session, Objects.requireNonNull(session.refreshToken()))
                .map(renewed -> issue(renewed, renewal.byDeviceCode()));
    }

    /** Ends a session at this replica, and revokes its refresh token at the provider. */
    Future<Void> end(String token, String refreshToken, Supplier<Future<OidcProvider>> provider) {
        Optional<Renewal> renewal = renewals.open(refreshToken);
        renewal.map(Renewal::session)
                .or(() -> open(token))
                .ifPresent(session -> loggedOut.put(session.login().id(), true));
        return renewal.map(found -> provider.get()
                        .compose(known -> found.client(known)
                                .revoke(Objects.requireNonNull(found.session().refreshToken()))))
                .orElse(Future.succeededFuture());
    }

    private Optional<OidcSession> open(String token) {
        return isToken(token) ? tokens.open(token.substring(TOKEN_PREFIX.length())) : Optional.empty();
    }

    private void requireNotEnded(OidcSession session) {
        if (loggedOut.getIfPresent(session.login().id()) != null) {
            throw new LoginRefused("You have logged out.", null);
        }
        if (settings.sessions().isTooOld(session, clock.instant())) {
            throw new LoginRefused("The session has reached its maximum age.", null);
        }
    }
}
