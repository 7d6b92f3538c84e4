package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.gateway.fixture.TestLimits;
import io.qonnect.gateway.vertx.GatewayLimits;
import io.qonnect.gateway.vertx.TrustedProxies;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the login against a server that answers as kube-apiserver 1.34 does. */
class KubernetesLoginTest extends LoginFixture {
    private static final JsonObject USER = JsonObject.of(
            "username",
            "system:serviceaccount:shop:pipeline",
            "uid",
            "3f1c",
            "groups",
            JsonArray.of("system:serviceaccounts", "system:authenticated"),
            "extra",
            JsonObject.of("authentication.kubernetes.io/credential-id", JsonArray.of("JTI=7d")));
    private static final String PIPELINE = "system:serviceaccount:shop:pipeline: view [shop], change []";

    private final List<JsonObject> accessReviews = new CopyOnWriteArrayList<>();
    private final Browser browser = new Browser(client, "qonnect.example.org");
    private final AtomicInteger tokenReviews = new AtomicInteger();
    private volatile String gatewayToken = "first";

    @BeforeEach
    void startApiServer() {
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false)).handler(request -> {
            if (("Bearer " + gatewayToken).equals(request.request().getHeader("Authorization"))) {
                request.response().setStatusCode(201);
                request.next();
            } else {
                request.response().setStatusCode(401).end();
            }
        });
        router.post("/apis/authentication.k8s.io/v1/tokenreviews")
                .handler(request -> {
                    tokenReviews.incrementAndGet();
                    request.next();
                })
                .handler(request -> request.json(JsonObject.of(
                        "status",
                        request.body()
                                        .asJsonObject()
                                        .getJsonObject("spec")
                                        .getString("token")
                                        .startsWith("valid")
                                ? JsonObject.of(
                                        "authenticated",
                                        true,
                                        "user",
                                        USER,
                                        "audiences",
                                        JsonArray.of("https://kubernetes.default.svc"))
                                : JsonObject.of("user", JsonObject.of(), "error", "invalid bearer token"))));
        router.post("/apis/authorization.k8s.io/v1/subjectaccessreviews").handler(request -> {
            JsonObject spec = request.body().asJsonObject().getJsonObject("spec");
            accessReviews.add(spec);
            JsonObject granted = JsonObject.of(
                    "group", "qonnect.io", "resource", "applications", "verb", "list", "namespace", "shop");
            request.json(JsonObject.of(
                    "status", JsonObject.of("allowed", granted.equals(spec.getJsonObject("resourceAttributes")))));
        });
        environment.putAll(Map.of(
                LoginFactory.LOGIN,
                "kubernetes",
                HttpAccessReviewClient.URL,
                "http://127.0.0.1:" + serve(router),
                HttpAccessReviewClient.TOKEN_FILE,
                file("token", "first\n")));
    }

    @Test
    void asksAboutTheUserAsTheApiServerDescribedIt() {
        assertThat(browser.with("Authorization", "Bearer valid")
                        .get(replica(), "/user")
                        .body())
                .isEqualTo(PIPELINE);

        assertThat(accessReviews).isNotEmpty().allSatisfy(spec -> {
            assertThat(spec.getString("user")).isEqualTo(USER.getString("username"));
            List.of("uid", "groups", "extra")
                    .forEach(field -> assertThat(spec.getValue(field)).isEqualTo(USER.getValue(field)));
        });
    }

    @Test
    void keepsAValidTokenInASecureCookieForAllReplicas() {
        int port = replica();
        assertThat(browser.get(port, "/user").status()).isEqualTo(401);
        assertThat(browser.logIn(port, "wrong").status()).isEqualTo(401);
        assertThat(browser.with("Origin", "http://qonnect.example.org")
                        .logIn(port, "valid")
                        .body())
                .contains("https://");

        assertThat(browser.with("Origin", "https://qonnect.example.org")
                        .logIn(port, "valid")
                        .headers()
                        .get("Set-Cookie"))
                .startsWith("__Host-")
                .contains("Secure");
        assertThat(browser.get(replica(), "/user").body()).isEqualTo(PIPELINE);
    }

    private int status(int port, String token, String forwardedFor) {
        return browser.with("Authorization", "Bearer " + token)
                .with("X-Forwarded-For", forwardedFor)
                .get(port, "/api/v1/session")
                .status();
    }

    /** Sends new wrong tokens until one gets status 429, and returns how many were let through. */
    private long sendWrongTokensUntilLimited(int port, IntFunction<String> forwardedFor) {
        long admitted = IntStream.range(0, 200)
                .takeWhile(i -> status(port, "wrong-" + i, forwardedFor.apply(i)) != 429)
                .count();
        assertThat(admitted).isLessThan(200);
        return admitted;
    }

    @Test
    void limitsUnknownTokensBeforeTheirReviewAndStillServesKnownUsers() throws IOException {
        int port = gateway(0, TestLimits.limits(1, 1, 1));
        assertThat(status(port, "valid", "192.0.2.1")).isEqualTo(200);

        long admitted = sendWrongTokensUntilLimited(port, i -> "192.0.2." + i);

        assertThat(tokenReviews).hasValue((int) admitted + 1);
        assertThat(status(port, "valid", "192.0.2.1")).isEqualTo(200);
    }

    @Test
    void limitsEachClientOfATrustedProxyByItself() throws IOException {
        int port = gateway(
                0,
                new GatewayLimits(
                        1, 1, 1, 1, TrustedProxies.parse("127.0.0.0/8").orElseThrow()));

        sendWrongTokensUntilLimited(port, i -> "198.51.100." + i + ", 192.0.2.1");

        assertThat(IntStream.range(2, 12).map(i -> status(port, "wrong", "192.0.2." + i)))
                .containsOnly(200);
    }

    @Test
    void logsWhyTheApiServerRefusesAToken() {
        try (CapturedLoginLog log = new CapturedLoginLog()) {
            browser.with("Authorization", "Bearer wrong").get(replica(), "/user");

            assertThat(log.lines).contains("A token was refused: invalid bearer token");
        }
    }

    @Test
    void refusesATokenForAnotherAudience() {
        environment.put(HttpAccessReviewClient.AUDIENCE, "qonnect");

        assertThat(browser.logIn(replica(), "valid").status()).isEqualTo(401);
    }

    @Test
    void readsItsOwnTokenAgain() {
        int port = replica();
        assertThat(browser.logIn(port, "valid").status()).isEqualTo(204);
        gatewayToken = "second";
        assertThat(browser.logIn(port, "valid-2").status()).isEqualTo(503);

        file("token", "second");
        pass(Duration.ofMinutes(1));

        await().until(() -> browser.logIn(port, "valid-2").status() == 204);
    }

    @Test
    void needsAnApiServerWithTls() {
        environment.put(HttpAccessReviewClient.URL, "http://api.example.org");
        assertThat(problems(false)).singleElement().asString().contains("https://HOST");

        environment.remove(HttpAccessReviewClient.URL);
        assertThat(problems(false)).singleElement().asString().contains("runs in no pod");
    }
}
