package io.qonnect.testbed.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.qonnect.testbed.TestbedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrafficGeneratorTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AtomicInteger status = new AtomicInteger(200);
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
        server.createContext("/page", exchange -> {
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    private TrafficGenerator users(String... addresses) {
        HostResolver names = host -> List.of(addresses);
        return TrafficGenerator.start(
                new RequestedPage(names, "page.test", server.getAddress().getPort(), "/page"), 20);
    }

    @Test
    void triesNextAddressAfterRefusal() {
        try (TrafficGenerator users = users("127.0.0.2", "127.0.0.1")) {
            users.awaitAnswer(TIMEOUT);
            users.awaitNoFailures(TIMEOUT);

            TrafficSummary seen = users.takeSummary();
            assertThat(seen.asked()).isPositive();
            assertThat(seen.failed()).isEmpty();
        }
    }

    @Test
    void countsOtherStatusAsFailure() {
        try (TrafficGenerator users = users("127.0.0.1")) {
            users.awaitAnswer(TIMEOUT);
            status.set(502);
            long wrong = System.nanoTime();
            while (users.between(wrong, System.nanoTime()).failed().isEmpty()) {
                assertThat(System.nanoTime() - wrong).isLessThan(TIMEOUT.toNanos());
            }
            assertThat(users.between(wrong, System.nanoTime()).failed().get(0).text())
                    .contains("BAD_STATUS", "HTTP/1.1 502");
        }
    }

    @Test
    void explainsMissingAnswers() {
        server.stop(0);
        try (TrafficGenerator users = users("127.0.0.1")) {
            assertThatThrownBy(() -> users.awaitAnswer(Duration.ofMillis(300)))
                    .isInstanceOf(TestbedException.class)
                    .hasMessageContaining("page.test gave no good answer");
        }
        try (TrafficGenerator users = users()) {
            long begun = System.nanoTime();
            while (users.between(begun, System.nanoTime()).failed().isEmpty()) {
                assertThat(System.nanoTime() - begun).isLessThan(TIMEOUT.toNanos());
            }
            assertThat(users.between(begun, System.nanoTime()).failed().get(0).text())
                    .contains("NO_ADDRESS", "page.test has no address");
        }
    }

    @Test
    void reportsPortAndTargetOfRefusedConnection() {
        CompletableFuture<RequestResult> first = new CompletableFuture<>();
        try (TrafficGenerator users = users("127.0.0.2")) {
            users.onFailure(first::complete);

            assertThat(first)
                    .succeedsWithin(TIMEOUT)
                    .extracting(RequestResult::failure)
                    .satisfies(failure -> {
                        assertThat(failure.kind()).isEqualTo(RequestFailure.Kind.REFUSED);
                        assertThat(failure.target())
                                .isEqualTo("127.0.0.2:" + server.getAddress().getPort());
                        assertThat(failure.sourcePort()).isPositive();
                    });
        }
    }
}
