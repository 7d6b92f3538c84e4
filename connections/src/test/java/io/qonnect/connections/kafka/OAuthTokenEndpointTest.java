package io.qonnect.connections.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests OAuth logins of Kafka clients against a local token server. */
class OAuthTokenEndpointTest {
    @TempDir
    Path folder;

    private final AtomicInteger status = new AtomicInteger(200);
    private final AtomicInteger asked = new AtomicInteger();
    private final List<String> problems = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            // with status 503, the server fails the first three requests and then recovers
            boolean away = status.get() == 503 && asked.incrementAndGet() < 4;
            int answer = away || status.get() == 401 ? status.get() : 200;
            byte[] body = answer == 200 ? ("{\"access_token\":\"" + token() + "\"}").getBytes(UTF_8) : new byte[] {'-'};
            exchange.sendResponseHeaders(answer, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void logsInWithTokenUsingOnlyTheFile() throws IOException {
        Map<String, String> settings = read(Duration.ZERO);

        assertThat(problems).isEmpty();
        assertThat(settings).containsEntry("sasl.mechanism", "OAUTHBEARER");
    }

    /**
     * The client must wait for an unavailable token server. The server often starts together with the client, so an
     * early failure does not mean that the settings are wrong.
     */
    @Test
    void waitsForUnavailableServer() throws IOException {
        status.set(503);

        read(KafkaConnectionSettings.NO_TIMEOUT);

        assertThat(problems).isEmpty();
        assertThat(asked.get()).isGreaterThanOrEqualTo(4);
    }

    @Test
    void namesUnavailableServerAfterTimeout() throws IOException {
        int port = server.getAddress().getPort();
        server.stop(0);

        read(Duration.ZERO);

        assertThat(problems)
                .containsExactly("client.properties: no token can be had to log in with: http://127.0.0.1:" + port
                        + "/token does not answer (Connection refused).");
    }

    @Test
    void failsAtOnceOnWrongCredentials() throws IOException {
        status.set(401);

        read(KafkaConnectionSettings.NO_TIMEOUT);

        assertThat(problems).singleElement().asString().contains("Kafka's clients cannot use it");
    }

    private Map<String, String> read(Duration patience) throws IOException {
        Path file = Files.writeString(folder.resolve("client.properties"), """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=OAUTHBEARER
            sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:%d/token
            sasl.oauthbearer.client.credentials.client.id=qonnect
            sasl.oauthbearer.client.credentials.client.secret=hush
            sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
            sasl.login.retry.backoff.max.ms=200
            sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
            """.formatted(
                        server.getAddress().getPort()));
        Map<String, String> settings =
                KafkaClientConfigReader.read(KafkaConnectionSettings.FILE, file.toString(), patience, problems);
        problems.replaceAll(problem -> problem.replace(folder + "/", ""));
        return settings;
    }

    private static String token() {
        long now = Instant.now().getEpochSecond();
        return part("{\"alg\":\"none\"}") + "."
                + part("{\"sub\":\"qonnect\",\"scope\":\"kafka\",\"iat\":" + now + ",\"exp\":" + (now + 3600) + "}")
                + "."
                + part("signature");
    }

    private static String part(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }
}
