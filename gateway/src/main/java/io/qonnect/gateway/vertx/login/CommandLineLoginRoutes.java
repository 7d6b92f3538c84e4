package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.HttpException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The routes by which {@code qonnect login} gets, renews and ends a session. The gateway is the provider's client here too, so the provider needs no further redirect URI, and the command line no secret.
 *
 * <p>A browser hands the provider's code to a port on the user's loopback interface (RFC 8252). Only the process that began the login can redeem that code, because only it has the verifier of the challenge (RFC 7636).
 */
final class CommandLineLoginRoutes {
    private static final String ROOT = "/auth/cli/";

    /** Begins the {@code state} of a command line's login, which no state of a browser's own login does. */
    private static final String STATE_PREFIX = "cli.";

    private static final Pattern RANDOM_TEXT = Pattern.compile("[\\w-]{43}");
    private static final int MAX_BODY_BYTES = 64 * 1024;

    /** The pause between two requests for the tokens of a device code, if the provider names none (RFC 8628). */
    private static final int DEFAULT_INTERVAL_SECONDS = 5;

    private final Supplier<Future<OidcProvider>> provider;
    private final CommandLineSessions sessions;
    private final InstantSource clock;
    private final SealedRecords<BrowserAttempt> browserAttempts;
    private final SealedRecords<DeviceAttempt> deviceAttempts;

    /**
     * A login through a browser, which travels as the provider's {@code state}.
     *
     * @param port where the command line listens
     * @param state the command line's own
     * @param challenge the digest of the command line's verifier
     * @param verifier the gateway's own, towards the provider
     */
    record BrowserAttempt(int port, String state, String challenge, String verifier, Instant ends) {}

    /** A login by device code. */
    record DeviceAttempt(String deviceCode, String verifier) {}

    /**
     * What the command line needs for a login by device code.
     *
     * @param interval seconds between two requests
     * @param expiresIn seconds for which the code works
     */
    record DeviceCode(String attempt, String url, String userCode, int interval, int expiresIn) {}

    CommandLineLoginRoutes(
            OidcSettings settings,
            Supplier<Future<OidcProvider>> provider,
            CommandLineSessions sessions,
            InstantSource clock) {

        this.provider = provider;
        this.sessions = sessions;
        this.clock = clock;
        browserAttempts = new SealedRecords<>(settings.seal(), "command line browser login", BrowserAttempt.class);
        deviceAttempts = new SealedRecords<>(settings.seal(), "command line device login", DeviceAttempt.class);
    }

    /** Adds the routes. The one for the provider's callback passes the logins of the console on to the next route. */
    void mount(Router router) {
        router.get(ROOT + "login").handler(this::beginInBrowser);
        router.get(OidcLogin.CALLBACK).handler(this::returnToCommandLine);
        post(router, "code", this::redeemCode);
        post(router, "device", body -> beginWithDeviceCode());
        post(router, "poll", this::redeemDeviceCode);
        post(
                router,
                "renew",
                body -> provider.get()
                        .compose(known ->
                                sessions.renew(body.path("refreshToken").asText(), known)));
        post(
                router,
                "logout",
                body -> sessions.end(
                                body.path("token").asText(),
                                body.path("refreshToken").asText(),
                                provider)
                        .map(Map.of()));
    }

    private void beginInBrowser(RoutingContext request) {
        String port = parameter(request, "port");
        String state = parameter(request, "state");
        String challenge = parameter(request, "challenge");
        if (!port.matches("[1-9][0-9]{3,4}")
                || Integer.parseInt(port) < 1024
                || Integer.parseInt(port) > 65_535
                || !RANDOM_TEXT.matcher(state).matches()
                || !RANDOM_TEXT.matcher(challenge).matches()) {
            throw new HttpException(
                    400, "This address is incomplete. Open the whole address that `qonnect login` prints.");
        }
        BrowserAttempt attempt = new BrowserAttempt(
                Integer.parseInt(port),
                state,
                challenge,
                LoginAttempt.newVerifier(),
                clock.instant().plus(LoginAttempt.LIFETIME));
        provider.get()
                .map(known -> known.loginPage(
                        towardsProvider(attempt.verifier()), STATE_PREFIX + browserAttempts.seal(attempt)))
                .onSuccess(page -> OidcLogin.redirect(request, page))
                .onFailure(failed -> OidcLogin.failLogin(request, failed));
    }

    private void returnToCommandLine(RoutingContext request) {
        String state = parameter(request, "state");
        if (!state.startsWith(STATE_PREFIX)) {
            request.next();
            return;
        }
        String sealed = state.substring(STATE_PREFIX.length());
        BrowserAttempt attempt = browserAttempt(sealed);
        String code = parameter(request, "code");
        String error = parameter(request, "error");
        Map<String, String> result = code.isEmpty()
                ? Map.of(
                        "state",
                        attempt.state(),
                        "error",
                        TokenEndpoint.ERROR_CODE.matcher(error).matches() ? error : "no_code")
                : Map.of("state", attempt.state(), "code", code, "attempt", sealed);
        OidcLogin.redirect(request, "http://127.0.0.1:" + attempt.port() + "/callback?" + FormEncoding.encode(result));
    }

    private BrowserAttempt browserAttempt(String sealed) {
        return browserAttempts
                .open(sealed)
                .filter(attempt -> clock.instant().isBefore(attempt.ends()))
                .orElseThrow(
                        () -> new HttpException(
                                400,
                                "This login began at another gateway, or more than ten minutes ago. Run `qonnect login` again."));
    }

    private Future<?> redeemCode(JsonNode body) {
        BrowserAttempt attempt = browserAttempt(body.path("attempt").asText());
        if (!Digests.text(body.path("verifier").asText()).equals(attempt.challenge())) {
            throw new LoginRefused("Another process began this login.", null);
        }
        return provider.get()
                .compose(known -> known.redeem(body.path("code").asText(), towardsProvider(attempt.verifier())))
                .map(session -> sessions.issue(session, false));
    }

    private Future<?> beginWithDeviceCode() {
        String verifier = LoginAttempt.newVerifier();
        return provider.get()
                .compose(known -> known.forDevices().beginDeviceLogin(towardsProvider(verifier)))
                .map(reply -> new DeviceCode(
                        deviceAttempts.seal(
                                new DeviceAttempt(reply.required("device_code").asText(), verifier)),
                        reply.path("verification_uri_complete")
                                .asText(reply.required("verification_uri").asText()),
                        reply.required("user_code").asText(),
                        reply.path("interval").asInt(DEFAULT_INTERVAL_SECONDS),
                        reply.required("expires_in").asInt()));
    }

    private Future<?> redeemDeviceCode(JsonNode body) {
        DeviceAttempt attempt = deviceAttempts
                .open(body.path("attempt").asText())
                .orElseThrow(() -> new LoginRefused("This login began at another gateway.", null));
        return provider.get()
                .compose(known ->
                        known.forDevices().redeemDeviceCode(attempt.deviceCode(), towardsProvider(attempt.verifier())))
                .map(session -> sessions.issue(session, true));
    }

    private static LoginAttempt towardsProvider(String verifier) {
        return new LoginAttempt(verifier, "/");
    }

    private static String parameter(RoutingContext request, String name) {
        return Objects.requireNonNullElse(request.queryParams().get(name), "");
    }

    private static void post(Router router, String path, Function<JsonNode, Future<?>> action) {
        router.post(ROOT + path)
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                .handler(request -> Future.succeededFuture(request)
                        .compose(arrived -> action.apply(body(arrived)))
                        .onSuccess(result -> reply(request, 200, result))
                        .onFailure(failed -> {
                            if (failed instanceof LoginPending pending) {
                                reply(request, 202, Map.of("slowDown", pending.slowDown()));
                            } else if (failed instanceof LoginRefused) {
                                request.fail(new HttpException(401, failed.getMessage()));
                            } else {
                                OidcLogin.failLogin(request, failed);
                            }
                        }));
    }

    private static JsonNode body(RoutingContext request) {
        return Optional.ofNullable(request.body().buffer())
                .flatMap(body -> Json.tryRead(body.getBytes(), JsonNode.class))
                .filter(JsonNode::isObject)
                .orElseThrow(() -> new HttpException(400, "The body must be a JSON object."));
    }

    private static void reply(RoutingContext request, int status, Object result) {
        request.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .end(Json.text(result));
    }
}
