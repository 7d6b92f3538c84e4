package io.qonnect.it.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.qonnect.streams.kafka.StreamsSettings;
import io.qonnect.streams.process.kafka.StreamsProcess;
import io.qonnect.testbed.kafka.AcceptAllTokenValidator;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.PortAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OAuthIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    @Test
    void streamsLogsInWithOAuthToken() throws IOException {
        int port = PortAllocator.free();
        HttpServer tokens = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tokens.createContext("/token", exchange -> {
            byte[] body = ("{\"access_token\":\"" + token() + "\"}").getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        tokens.start();
        try (Broker broker = Broker.start("broker", folder.resolve("broker"), false, Map.of(port, port))) {
            askForTokensAt(port);
            broker.restart();
            Path file = Files.writeString(folder.resolve("client.properties"), """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=OAUTHBEARER
                sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
                sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:%d/token
                sasl.oauthbearer.client.credentials.client.id=qonnect
                sasl.oauthbearer.client.credentials.client.secret=hush
                sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
                """.formatted(
                            tokens.getAddress().getPort()));
            StreamsSettings.ParseResult read = StreamsSettings.of(Map.of(
                    "QONNECT_BOOTSTRAP_SERVERS",
                    "127.0.0.1:" + port,
                    "QONNECT_KAFKA_CONFIG",
                    file.toString(),
                    "QONNECT_PROFILE",
                    "fast",
                    "QONNECT_STATE_DIR",
                    folder.resolve("state").toString()));
            assertThat(read.problems()).isEmpty();
            try (StreamsProcess process = StreamsProcess.start(Objects.requireNonNull(read.settings()), () -> {})) {
                await().atMost(PATIENCE).until(process::isReady);
            }
        } finally {
            tokens.stop(0);
        }
    }

    /**
     * Makes the broker's second listener require OAuth tokens. The first listener needs no login, so that the test can
     * check that the broker runs.
     */
    private void askForTokensAt(int port) throws IOException {
        Path file = folder.resolve("broker/server.properties");
        String listener = "DETOUR" + port;
        String settings = Files.readString(file).replace(listener + ":PLAINTEXT", listener + ":SASL_PLAINTEXT");
        assertThat(settings).contains(listener + ":SASL_PLAINTEXT");
        Files.writeString(file, settings + """
            listener.name.%1$s.sasl.enabled.mechanisms=OAUTHBEARER
            listener.name.%1$s.oauthbearer.sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
            listener.name.%1$s.oauthbearer.sasl.server.callback.handler.class=%2$s
            """.formatted("detour" + port, AcceptAllTokenValidator.class.getName()));
    }

    private static String token() {
        long now = Instant.now().getEpochSecond();
        return part("{\"alg\":\"none\"}") + "."
                + part("{\"sub\":\"qonnect\",\"scope\":\"kafka\",\"iat\":" + now + ",\"exp\":" + (now + 3600) + "}")
                + "." + part("signature");
    }

    private static String part(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }
}
