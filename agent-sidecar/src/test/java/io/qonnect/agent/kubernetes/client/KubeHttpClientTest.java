package io.qonnect.agent.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.FakeApiServer;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeHttpClientTest {
    private HttpServer server;
    private KubeHttpClient http;
    private volatile String retryAfter = "";
    private volatile int status = 429;

    @BeforeEach
    void startBusyServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        http = FakeApiServer.http(server, 0);
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1000",
        "60, 60000",
        "3600, 60000",
        "99999999999999999999, 0",
        "-5, 0",
        "'Wed, 21 Oct 2026 07:28:00 GMT', 0",
        "'', 0"
    })
    void parsesRetryAfter(String header, long millis) {
        retryAfter = header;

        ApiFailure failure = catchThrowableOfType(ApiFailure.class, () -> http.get("/api/v1/pods"));

        assertThat(failure.waitMillis()).isEqualTo(millis);
        assertThat(failure.isRetriable()).isTrue();
    }

    /** An API server does not queue requests to {@code /livez}, so even an overloaded server answers them. */
    @ParameterizedTest
    @CsvSource({"200, true", "403, true", "404, true", "401, false", "500, false", "503, false"})
    void isAliveAccordingToLivez(int answer, boolean lives) {
        status = answer;

        assertThat(http.isAlive(Duration.ofSeconds(20))).isEqualTo(lives);
    }

    @Test
    void isNotAliveWithoutAnAnswer() {
        server.stop(0);

        assertThat(http.isAlive(Duration.ofSeconds(20))).isFalse();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (!retryAfter.isEmpty()) {
            exchange.getResponseHeaders().set("Retry-After", retryAfter);
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Test
    void hidesValuesOfARefusedSecret() {
        server.createContext("/secrets", exchange -> {
            byte[] answer = "{\"reason\":\"Invalid\",\"message\":\"denied request: aHVudGVyMjI= is weak\"}"
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(422, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        var secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("stringData").put("password", "hunter22");

        assertThat(catchThrowableOfType(
                        ApiFailure.class, () -> http.send("PATCH", "/secrets", secret, "application/json")))
                .hasMessage("denied request: *** is weak");
    }
}
