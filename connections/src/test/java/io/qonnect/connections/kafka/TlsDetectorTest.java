package io.qonnect.connections.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TlsDetectorTest {
    /** The first bytes of a TLS alert. The next constant has the first bytes of a Kafka response. */
    private static final byte[] ALERT = {0x15, 0x03, 0x03, 0x00, 0x02};

    private static final byte[] ANSWER = {0x00, 0x00, 0x01, 0x0a, 0x00};

    private static List<String> problemsWhereTheAnswerIs(byte[] answer) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answer(server, answer));
            List<String> problems = new ArrayList<>();
            KafkaConnectionSettings.of(
                    Map.of(KafkaConnectionSettings.SERVERS, "127.0.0.1:1, 127.0.0.1:" + server.getLocalPort()),
                    problems);
            answered.join();
            return problems;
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

    @Test
    void isDetectedBeforeClientStarts() throws IOException {
        assertThat(problemsWhereTheAnswerIs(ALERT))
                .singleElement()
                .asString()
                .contains("speaks TLS")
                .contains("QONNECT_KAFKA_CONFIG");
        assertThat(problemsWhereTheAnswerIs(ANSWER)).isEmpty();
    }
}
