package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.remote.GatewayAddress;
import io.qonnect.cli.remote.GatewayHttpClient;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.cli.remote.SavedLogin;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.fixture.TestLimits;
import io.qonnect.gateway.fixture.UserMachine;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs the real command line in at a gateway with OpenID Connect. */
class CommandLineLoginTest extends OidcFixture {
    private static final String VERIFIER = "v".repeat(43);

    private int port;
    private UserMachine machine;
    private GatewayHttpClient http;

    @BeforeEach
    void start() throws IOException {
        environment.put(OidcSettings.DEVICE_CLIENT_ID, FakeProvider.DEVICE_CLIENT);
        environment.put(OidcSettings.MAX_SESSION, "1h");
        machine = new UserMachine(folder);
        restart();
    }

    private void restart() throws IOException {
        port = gateway(0, TestLimits.limits(1_000, 1, 1));
        http = new GatewayHttpClient(GatewayAddress.parse("http://127.0.0.1:" + port, "URL"), null, Map.of());
    }

    /** Takes the browser through the provider, and returns the address on the user's machine at which it ends. */
    private URI browse(String path) {
        return URI.create(browser.get(
                        port, provider.logIn(browser.get(port, path).headers().get("Location")))
                .headers()
                .get("Location"));
    }

    private Map<String, String> callback() {
        Map<String, String> fields = new HashMap<>(FormEncoding.decode(browse("/auth/cli/login?port=5000&state="
                                + "s".repeat(43) + "&challenge=" + Digests.text(VERIFIER))
                        .getRawQuery())
                .orElseThrow());
        fields.put("verifier", VERIFIER);
        return fields;
    }

    /** Logs in without a process, and saves the login. */
    private GatewayReply saveLogin() {
        GatewayReply tokens = http.post("/auth/cli/code", callback());
        LoginStore store = new LoginStore(machine.environment);
        store.write(
                "prod",
                new SavedLogin(
                        http.address(),
                        "developer",
                        tokens.required("token"),
                        tokens.field("refreshToken").orElse(null),
                        null,
                        null));
        store.use("prod");
        return tokens;
    }

    @Test
    void logsInThroughABrowserAndOutAgain() throws IOException {
        UserMachine.Result login = machine.run(
                        line -> {
                            if (line.contains("/auth/cli/login")) {
                                URI back = browse(line.substring(line.indexOf("/auth/")));
                                assertThat(browser.get(back.getPort(), "/callback?state=other&error=access_denied")
                                                .status())
                                        .isEqualTo(400);
                                assertThat(browser.get(back.getPort(), back.getRawPath() + "?" + back.getRawQuery())
                                                .body())
                                        .startsWith("You are logged in");
                            }
                        },
                        "login",
                        http.address().toString(),
                        "--context",
                        "prod")
                .is(0);

        assertThat(login.out()).contains("as developer@example.org");
        assertThat(login.err()).contains("You may view shop; change shop.");
        assertThat(machine.run("get", "apps").is(0).out()).isEqualTo(DEVELOPER);
        assertThat(machine.run("context", "-o", "json").is(0).out())
                .contains("\"prod\"", "developer@example.org")
                .doesNotContain("qonnect.ey");
        Path file = folder.resolve("qonnect/.logins/prod.json");
        assertThat(Files.readString(file)).doesNotContain(provider.refreshTokens);
        String token =
                new LoginStore(machine.environment).read("prod").orElseThrow().token();

        machine.run("logout").is(0);
        assertThat(file).doesNotExist();
        assertThat(provider.refreshTokens).isEmpty();
        assertThat(http.get("/api/v1/session", token).field("refusal")).contains("You have logged out.");
    }

    @Test
    void logsInByDeviceCodeAndRenewsWithThatClient() {
        provider.deviceErrors.add("authorization_pending");
        assertThat(machine.run("login", http.address().toString(), "--device-code")
                        .is(0)
                        .err())
                .contains(provider.issuer + "/activate", "WDJB-MJHT");
        pass(FakeProvider.LIFETIME);
        assertThat(machine.forward("get", "apps").is(0).out()).isEqualTo(DEVELOPER);
    }

    @ParameterizedTest
    @CsvSource({
        "slow_down, 202, true",
        "authorization_pending, 202, false",
        "access_denied, 401, access_denied",
        "expired_token, 401, expired_token",
        "temporarily_unavailable, 503, does not answer"
    })
    void passesOnWhatTheProviderSaysOfADeviceCode(String error, int status, String text) {
        provider.deviceErrors.add(error);
        GatewayReply reply = http.post(
                "/auth/cli/poll",
                Map.of("attempt", http.post("/auth/cli/device", Map.of()).required("attempt")));
        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.field("slowDown").orElseGet(reply::detail)).contains(text);
    }

    @Test
    void namesTheSettingIfTheClientMayUseNoDeviceCode() throws IOException {
        environment.remove(OidcSettings.DEVICE_CLIENT_ID);
        restart();
        assertThat(http.post("/auth/cli/device", Map.of()).detail()).contains(OidcSettings.DEVICE_CLIENT_ID);
    }

    @Test
    void renewsOnceForCommandsThatRunAtTheSameTime() {
        saveLogin();
        provider.changeClaims = claims -> claims.put("email", "admin@example.org");
        pass(FakeProvider.LIFETIME);
        ExecutorService threads = Executors.newCachedThreadPool();
        List<CompletableFuture<UserMachine.Result>> commands = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> machine.forward("get", "apps"), threads))
                .limit(4)
                .toList();
        threads.shutdown();
        assertThat(commands)
                .allSatisfy(command -> assertThat(command.join().is(0).out()).endsWith("operate"));
        assertThat(provider.renewals).hasValue(1);
    }

    @Test
    void keepsTheLoginWhileTheProviderIsAway() {
        saveLogin();
        pass(FakeProvider.LIFETIME);
        provider.down = true;
        assertThat(machine.forward("get", "apps").is(3).err())
                .contains("does not answer")
                .doesNotContain("Log in again");
        provider.down = false;
        machine.forward("get", "apps").is(0);
    }

    @Test
    void asksForALoginWhenTheSessionHasEnded() {
        saveLogin();
        provider.refreshTokens.clear();
        pass(FakeProvider.LIFETIME);
        assertThat(machine.forward("get", "apps").is(3).err())
                .contains("invalid_grant", "login " + http.address() + " --context prod");
        saveLogin();
        pass(Duration.ofHours(1));
        assertThat(machine.forward("get", "apps").is(3).err()).contains("maximum age");
        provider.changeTokens = tokens -> tokens.remove("refresh_token");
        saveLogin();
        pass(FakeProvider.LIFETIME);
        assertThat(machine.forward("get", "apps").is(3).err()).contains("The session has expired.", "Log in again");
    }

    @Test
    void givesASessionOnlyOnceAndOnlyToTheProcessThatBeganTheLogin() throws IOException {
        Map<String, String> fields = callback();
        Map<String, String> other = new HashMap<>(fields);
        other.put("verifier", "w".repeat(43));
        assertThat(http.post("/auth/cli/code", other).detail()).isEqualTo("Another process began this login.");
        restart(); // any replica finishes a login
        assertThat(http.post("/auth/cli/code", fields).status()).isEqualTo(200);
        assertThat(http.post("/auth/cli/code", fields).status()).isEqualTo(401);
        Map<String, String> late = callback();
        pass(LoginAttempt.LIFETIME);
        assertThat(http.post("/auth/cli/code", late).detail()).contains("more than ten minutes ago");
    }

    @Test
    void takesNoSealedTextForAnotherPurpose() {
        GatewayReply tokens = saveLogin();
        String attempt = Objects.requireNonNull(callback().get("attempt"));
        for (String text : List.of(tokens.required("refreshToken"), attempt, "x")) {
            assertThat(http.get("/api/v1/session", "qonnect." + text).required("refusal"))
                    .contains("not one of this gateway");
        }
        for (String text : List.of(tokens.required("token").substring("qonnect.".length()), attempt, "")) {
            assertThat(http.post("/auth/cli/renew", Map.of("refreshToken", text))
                            .status())
                    .isEqualTo(401);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"80", "99999", "5000@example.org", ""})
    void sendsABrowserOnlyToAnUnprivilegedPortOnLoopback(String target) {
        assertThat(browser.get(port, "/auth/cli/login?port=" + target + "&state=" + VERIFIER + "&challenge=" + VERIFIER)
                        .status())
                .isEqualTo(400);
    }

    @Test
    void runsTheTokenCommandAgainWhenItsTokenHasExpired() {
        String file = file("token", provider.sign(provider.claims()));
        machine.run("login", http.address().toString(), "--token-command", "cat " + file)
                .is(0);
        pass(FakeProvider.LIFETIME);
        assertThat(machine.forward("get", "apps").is(3).err()).contains("The token has expired.");
        file("token", provider.sign(provider.claims()));
        assertThat(machine.forward("get", "apps").is(0).out()).isEqualTo(DEVELOPER);
    }

    @Test
    void letsACommandOutlastItsTokenButNotALogout() {
        GatewayReply tokens = saveLogin();
        commands = (request, user, rightsIn, out, err) -> {
            if (request.arguments().contains("wait")) {
                pass(FakeProvider.LIFETIME);
            } else {
                http.post("/auth/cli/logout", Map.of("token", tokens.required("token")));
            }
            try {
                return rightsIn.apply("shop").mayChange("shop") ? 0 : 1;
            } catch (ApiError refused) {
                return 4;
            }
        };
        machine.forward("wait").is(0);
        machine.forward("get").is(4);
    }
}
