package io.qonnect.gateway.vertx.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.vertx.Login;
import io.qonnect.kb.reader.SafeText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The login by OpenID Connect: the code flow for browsers, and bearer tokens for API clients. */
final class OidcLogin implements Login {
    static final String CALLBACK = "/auth/callback";

    private static final Logger LOG = LoggerFactory.getLogger(OidcLogin.class);
    private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,40}");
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

    OidcLogin(Vertx vertx, OidcSettings settings, InstantSource clock) {
        this.vertx = vertx;
        this.settings = settings;
        this.clock = clock;
        cookie = BrowserCookie.session(settings.https());
        provider = new CachedResponse<>(
                vertx,
                clock,
                () -> OidcProvider.discover(vertx, settings, clock)
                        .onFailure(failed -> LOG.error(
                                "The OpenID provider cannot be used; nobody can log in until it answers. Check {} issuer={} cause={}",
                                OidcSettings.ISSUER,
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
        BrowserRoutes.mount(router, cookie, this::revoke);
        router.get("/auth/login")
                .handler(request -> provider()
                        .map(known -> known.loginPage(LoginAttempt.begin(request, settings.https())))
                        .onSuccess(page -> redirect(request, page))
                        .onFailure(failed -> failLogin(request, failed)));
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
            throw new HttpException(
                    403,
                    "The OpenID provider has not logged you in"
                            + (error != null && ERROR_CODE.matcher(error).matches() ? ": " + error : "") + ".");
        }
        provider()
                .compose(known -> known.redeem(code, attempt))
                .map(session -> storeSession(request, session))
                .onSuccess(session -> {
                    if (session.refreshToken() == null) {
                        LOG.warn(
                                "The OpenID provider gave no refresh token, so the user must log in again at {}. Add offline_access to {}",
                                session.expires(),
                                OidcSettings.SCOPES);
                    }
                    redirect(request, settings.url() + attempt.next());
                })
                .onFailure(failed -> failLogin(request, failed));
    }

    private static void redirect(RoutingContext request, String url) {
        request.response().setStatusCode(303).putHeader("Location", url).end();
    }

    private static void failLogin(RoutingContext request, Throwable failed) {
        LOG.warn(
                "A login failed cause={}",
                SafeText.plain(String.valueOf(failed.getCause() == null ? failed : failed.getCause()), 300));
        if (failed instanceof LoginRefused) {
            request.fail(new HttpException(403, "The login failed. " + failed.getMessage()));
        } else {
            request.fail(failed instanceof HttpException ? failed : BrowserRoutes.unavailable(failed));
        }
    }

    private OidcSession storeSession(RoutingContext request, OidcSession session) {
        if (!request.response().headWritten()) {
            cookie.write(request, session.seal(settings.seal()));
        }
        return session;
    }

    private Optional<OidcSession> session(RoutingContext request) {
        return cookie.read(request).flatMap(text -> OidcSession.open(text, settings.seal()));
    }

    @Override
    public Future<Optional<User>> user(RoutingContext request, Set<String> namespaces) {
        Optional<Future<OidcSession>> found = BearerToken.of(request)
                .map(token -> provider().compose(known -> known.bearer(token)))
                .or(() -> session(request).map(session -> renewIfDue(request, session)));
        if (found.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return found.get()
                .map(session -> Optional.of(session)
                        .filter(valid -> valid.isValid(clock.instant()))
                        .map(valid -> valid.user(settings.grants(), clock.instant())))
                .recover(failed -> failed instanceof LoginRefused
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(failed));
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
                unused -> provider()
                        .compose(known -> known.renew(session, token))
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

    private Future<Void> revoke(RoutingContext request) {
        return session(request)
                .map(OidcSession::refreshToken)
                .map(token -> provider().compose(known -> known.revoke(token)))
                .orElse(Future.succeededFuture())
                .onFailure(failed -> LOG.warn(
                        "A user has logged out, but the OpenID provider has not revoked the refresh token cause={}",
                        failed.toString()));
    }
}
