package io.qonnect.connections.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrongProtocolDetectorTest {
    private static final byte[] TLS_ALERT = {0x15, 0x03, 0x03, 0x00, 0x02};
    private static final byte[] KAFKA_RESPONSE = {0x00, 0x00, 0x01, 0x0a, 0x00};

    @Test
    void acceptsABrokerAndAServerThatDoesNotAnswer() throws IOException {
        assertThat(problemsOfServersThatAnswer(KAFKA_RESPONSE, new byte[0])).isEmpty();
    }

    @Test
    void namesABrokerThatExpectsTls() throws IOException {
        assertThat(problemsOfServersThatAnswer(TLS_ALERT))
                .singleElement()
                .asString()
                .contains("speaks TLS")
                .contains("QONNECT_KAFKA_CONFIG");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 400 Bad Request", "SSH-2.0-OpenSSH_9.2", "-ERR unknown command"})
    void namesAServerThatIsNoBroker(String greeting) throws IOException {
        assertThat(problemsOfServersThatAnswer(greeting.getBytes(StandardCharsets.US_ASCII)))
                .singleElement()
                .asString()
                .matches("The server at 127.0.0.1:\\d+ is not a Kafka broker.*");
    }

    @Test
    void namesAWrongServerThatIsListedAfterABroker() throws IOException {
        assertThat(problemsOfServersThatAnswer(KAFKA_RESPONSE, "HTTP/1.1".getBytes(StandardCharsets.US_ASCII)))
                .singleElement()
                .asString()
                .contains("is not a Kafka broker");
    }

    /** Returns the problems of a list of bootstrap servers: a closed port, and one server for each answer. */
    private static List<String> problemsOfServersThatAnswer(byte[]... answers) throws IOException {
        List<ServerSocket> servers = new ArrayList<>();
        try {
            StringBuilder addresses = new StringBuilder("127.0.0.1:1");
            while (servers.size() < answers.length) {
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                servers.add(server);
                addresses.append(", 127.0.0.1:").append(server.getLocalPort());
            }
            CompletableFuture<Void> answered = CompletableFuture.runAsync(
                    () -> {
                        for (int i = 0; i < answers.length; i++) {
                            answer(servers.get(i), answers[i]);
                        }
                    },
                    Thread.ofPlatform().daemon()::start);
            List<String> problems = new ArrayList<>();
            KafkaConnectionSettings.of(Map.of(KafkaConnectionSettings.SERVERS, addresses.toString()), problems);
            assertThat(answered).succeedsWithin(Duration.ofSeconds(30));
            return problems;
        } finally {
            for (ServerSocket server : servers) {
                server.close();
            }
        }
    }

    private static void answer(ServerSocket server, byte[] answer) {
        try (Socket client = server.accept()) {
            client.getInputStream().readNBytes(14);
            client.getOutputStream().write(answer);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
