package io.qonnect.gateway.vertx.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.vertx.Login;
import io.qonnect.kb.problem.SafeText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The login by OpenID Connect: the code flow for browsers, and bearer tokens for API clients. */
final class OidcLogin implements Login {
    static final String CALLBACK = "/auth/callback";

    private static final Logger LOG = LoggerFactory.getLogger(OidcLogin.class);
    private static final String REFUSAL = OidcLogin.class.getName() + ".refusal";
    /** The length from which a cookie, with the other headers of a reply, may not fit into the 4 kB that nginx allows. */
    private static final int LARGE_COOKIE = 3_400;

    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private final OidcSettings settings;
    private final InstantSource clock;
    private final Vertx vertx;
    private final BrowserCookie cookie;
    private final CachedResponse<OidcProvider> provider;
    /**
     * Session renewals, keyed by the old session, so that concurrent requests of a page share one renewal. A provider
     * may accept each refresh token only once.
     */
    private final Cache<OidcSession, CompletableFuture<OidcSession>> renewals;

    /**
     * The logins whose users have logged out at this replica. Other replicas do not know of them, and refuse a copy of such
     * a cookie only when the provider refuses its renewal.
     */
    private final Cache<String, Boolean> loggedOut =
            Caffeine.newBuilder().maximumSize(20_000).build();

    private final LoginLog log = new LoginLog();
    private final CommandLineSessions commandLines;

    OidcLogin(Vertx vertx, OidcSettings settings, InstantSource clock) {
        this.vertx = vertx;
        this.settings = settings;
        this.clock = clock;
        cookie = BrowserCookie.session(settings.https());
        commandLines = new CommandLineSessions(settings, clock);
        ProviderHttpClient http = new ProviderHttpClient(vertx.createHttpClient(settings.client()));
        provider = new CachedResponse<>(
                vertx,
                clock,
                () -> ProviderMetadata.fetch(http, settings.issuer())
                        .map(metadata -> new OidcProvider(vertx, settings, http, metadata, log, clock))
                        .onFailure(failed -> LOG.error(
                                "The OpenID provider cannot be used; nobody can log in until it answers. Check {}, and {} if your own authority has signed its certificate issuer={} cause={}",
                                OidcSettings.ISSUER,
                                OidcSettings.CA,
                                settings.issuer(),
                                failed.toString())));
        renewals = Caffeine.newBuilder()
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .expireAfterWrite(Duration.ofSeconds(30))
                .maximumSize(10_000)
                .build();
    }

    @Override
    public Method method() {
        return Method.oidc;
    }

    @Override
    public void mount(Router router) {
        BrowserRoutes.mount(router, cookie, this::logOut);
        router.get("/auth/login")
                .handler(request -> provider()
                        .map(known -> {
                            LoginAttempt attempt = LoginAttempt.begin(request, settings.https());
                            return known.loginPage(attempt, attempt.state());
                        })
                        .onSuccess(page -> redirect(request, page))
                        .onFailure(failed -> failLogin(request, failed)));
        new CommandLineLoginRoutes(settings, this::provider, commandLines, clock).mount(router);
        router.get(CALLBACK).handler(this::finishLogin);
        // Discover the provider now, so that a wrong issuer is logged at startup and not at the first login.
        provider().onSuccess(known -> LOG.info("Users log in at {}", settings));
    }

    private Future<OidcProvider> provider() {
        return provider.get(FOREVER);
    }

    private void finishLogin(RoutingContext request) {
        LoginAttempt attempt = LoginAttempt.finish(request, settings.https())
                .orElseThrow(() -> new HttpException(
                        400,
                        "This browser has not begun this login, or began it more than ten minutes ago. Open "
                                + settings.url() + " and log in again."));
        String code = request.queryParams().get("code");
        if (code == null || code.isEmpty()) {
            String error = request.queryParams().get("error");
            log.warn("The OpenID provider has not logged a user in error=" + SafeText.quoted(String.valueOf(error))
                    + " description="
                    + SafeText.plain(String.valueOf(request.queryParams().get("error_description")), 300));
            throw new HttpException(
                    403,
                    "The OpenID provider has not logged you in"
                            + (error != null
                                            && TokenEndpoint.ERROR_CODE
                                                    .matcher(error)
                                                    .matches()
                                    ? ": " + error
                                    : "") + ".");
        }
        provider()
                .compose(known -> known.redeem(code, attempt))
                .map(session -> storeSession(request, session))
                .onSuccess(session -> redirect(request, settings.url() + attempt.next()))
                .onFailure(failed -> failLogin(request, failed));
    }

    static void redirect(RoutingContext request, String url) {
        request.response().setStatusCode(303).putHeader("Location", url).end();
    }

    static void failLogin(RoutingContext request, Throwable failed) {
        LOG.warn("A login failed cause={}", SafeText.plain(String.valueOf(failed), 600));
        if (failed instanceof LoginRefused) {
            request.fail(new HttpException(403, "The login failed. " + failed.getMessage()));
        } else {
            request.fail(failed instanceof HttpException ? failed : BrowserRoutes.unavailable(failed));
        }
    }

    private OidcSession storeSession(RoutingContext request, OidcSession session) {
        String sealed = session.seal(settings.seal());
        if (sealed.length() > BrowserCookie.MAX_VALUE_LENGTH && session.refreshToken() != null) {
            log.warn(
                    "A refresh token is too long for a cookie, so its user must log in again when the ID token expires");
            return storeSession(request, session.withRefreshToken(null));
        }
        if (sealed.length() > LARGE_COOKIE) {
            log.warn(
                    "A session's cookie has more than " + LARGE_COOKIE
                            + " bytes. If a proxy answers logins with 502, let it accept 16 kB of headers; in nginx, that is proxy_buffer_size");
        }
        if (!request.response().headWritten()) {
            cookie.write(request, sealed);
        }
        return session;
    }

    private Optional<OidcSession> session(RoutingContext request) {
        return cookie.read(request).flatMap(text -> OidcSession.open(text, settings.seal()));
    }

    @Override
    public Future<Optional<User>> user(RoutingContext request, Set<String> namespaces) {
        Optional<Future<User>> found = BearerToken.of(request)
                .map(this::bearerUser)
                .or(() -> session(request).map(session -> browserUser(request, session)));
        if (found.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return found.get().map(Optional::of).recover(failed -> {
            if (!(failed instanceof LoginRefused refused)) {
                return Future.failedFuture(failed);
            }
            request.put(REFUSAL, refused.getMessage());
            if (refused.needsLogin() && !request.response().headWritten()) {
                cookie.remove(request);
            }
            return Future.succeededFuture(Optional.empty());
        });
    }

    @Override
    public Optional<String> refusal(RoutingContext request) {
        return Optional.ofNullable(request.get(REFUSAL));
    }

    private Future<User> bearerUser(String token) {
        if (CommandLineSessions.isToken(token)) {
            return Future.succeededFuture(token).map(commandLines::user);
        }
        return provider()
                .compose(known -> known.bearer(token))
                .map(session -> session.user(settings, session.expires()))
                .onFailure(failed -> logRefusal("A bearer token", failed));
    }

    private void logRefusal(String what, Throwable failed) {
        if (failed instanceof LoginRefused) {
            log.warn(what + " was refused. " + failed.getMessage());
        }
    }

    private Future<User> browserUser(RoutingContext request, OidcSession stored) {
        SessionLimits limits = settings.sessions();
        if (loggedOut.getIfPresent(stored.login().id()) != null) {
            return Future.failedFuture(LoginRefused.untilNextLogin("You have signed out."));
        }
        if (limits.isTooOld(stored, clock.instant())) {
            return Future.failedFuture(LoginRefused.untilNextLogin("The session has reached its maximum age."));
        }
        return renewIfDue(request, limits.shorten(stored)).map(limits::shorten).map(session -> {
            if (!session.isValid(clock.instant())) {
                throw session.refreshToken() == null || request.response().headWritten()
                        ? new LoginRefused("The session has expired.", null)
                        : new IllegalStateException("The OpenID provider has not named the user's present claims");
            }
            return session.user(settings, limits.streamsEnd(session, clock.instant()));
        });
    }

    /**
     * Renews a session that is due. A failed renewal leaves the cookie unchanged, because another replica may just have
     * given the browser a new cookie.
     */
    private Future<OidcSession> renewIfDue(RoutingContext request, OidcSession session) {
        String token = session.refreshToken();
        if (token == null
                || !session.isRenewalDue(clock.instant())
                || request.response().headWritten()) {
            return Future.succeededFuture(session);
        }
        CompletableFuture<OidcSession> renewal = renewals.get(
                session,
                _ -> provider()
                        .compose(known -> known.renew(session, token))
                        .onFailure(failed -> logRefusal("The renewal of a session", failed))
                        .toCompletionStage()
                        .toCompletableFuture());
        return Future.fromCompletionStage(renewal, vertx.getOrCreateContext())
                .map(renewed -> storeSession(request, renewed))
                .recover(failed -> {
                    if (session.isValid(clock.instant())) {
                        return Future.succeededFuture(session);
                    }
                    // An expired session cannot work without a renewal, so let its next request ask the provider again.
                    if (!(failed instanceof LoginRefused)) {
                        renewals.asMap().remove(session, renewal);
                    }
                    return Future.failedFuture(failed);
                });
    }

    private Future<Void> logOut(RoutingContext request) {
        Optional<OidcSession> session = session(request);
        session.ifPresent(ended -> loggedOut.put(ended.login().id(), true));
        return session.map(OidcSession::refreshToken)
                .map(token -> provider().compose(known -> known.revoke(token)))
                .orElse(Future.succeededFuture())
                .onFailure(failed -> LOG.warn(
                        "A user has logged out, but the OpenID provider has not revoked the refresh token cause={}",
                        failed.toString()));
    }
}
