package io.qonnect.testbed.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what is copied, and that a closed copier is gone: its API server's address may then belong to another machine. */
@Timeout(120)
class PodLogCopierTest {
    private final BlockingQueue<HttpExchange> logRequests = new LinkedBlockingQueue<>();
    private HttpServer server;
    private PodLogCopier copier;
    private Path log;

    @BeforeEach
    void follow(@TempDir Path folder) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/namespaces/system/pods/lead-a/log", logRequests::add);
        server.createContext("/api/v1/namespaces/system/pods", exchange -> {
            try (exchange) {
                answer(exchange, 200, "{\"items\": [{\"metadata\": {\"name\": \"lead-a\"}}]}");
            }
        });
        server.start();
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: edge
                server: "http://127.0.0.1:%d"
                token: "token"
                certificate-authority: "%s"
                """.formatted(
                        server.getAddress().getPort(), Files.createFile(folder.resolve("ca.crt"))));
        log = folder.resolve("logs/lead.log");
        copier = PodLogCopier.follow(
                new QonnectPodProcess("lead", ClusterApiClient.of(kubeconfig), "system", "lead", log),
                "system",
                kubeconfig);
    }

    @AfterEach
    void stop() {
        copier.close();
        server.stop(0);
    }

    @Test
    void endsWhileItReadsALog() throws Exception {
        answer(logRequests.take(), 200, "elected\n");
        await().untilAsserted(() -> assertThat(log).hasContent("elected"));

        assertThatCloseEndsTheThread();
    }

    @Test
    void endsWhileItWaitsForAnAnswer() throws Exception {
        assertThat(logRequests.take().getRequestURI()).hasParameter("follow", "true");

        assertThatCloseEndsTheThread();
    }

    @Test
    void appendsTheLogOfEachContainerButNoRefusal() throws Exception {
        try (HttpExchange first = logRequests.take()) {
            answer(first, 200, "elected\n");
        }
        try (HttpExchange refused = logRequests.take()) {
            answer(refused, 400, "the container is waiting to start\n");
        }
        try (HttpExchange second = logRequests.take()) {
            assertThat(second.getRequestURI()).hasParameter("sinceSeconds");
            answer(second, 200, "restarted\n");
        }
        await().untilAsserted(() -> assertThat(log).hasContent("elected\nrestarted"));

        assertThatCloseEndsTheThread();
    }

    private void assertThatCloseEndsTheThread() {
        assertThat(isCopying()).isTrue();
        copier.close();
        await().until(() -> !isCopying());
    }

    private static boolean isCopying() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("pod-logs"));
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }
}
