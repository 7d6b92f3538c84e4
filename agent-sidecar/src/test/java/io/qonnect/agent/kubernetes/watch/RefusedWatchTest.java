package io.qonnect.agent.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.FakeApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the agent lists a collection again after a refused watch only if the server cannot watch from the
 * requested resource version.
 */
class RefusedWatchTest {
    private static final String TOO_LARGE =
            "{\"kind\": \"Status\", \"code\": 504, \"reason\": \"Timeout\", \"message\": "
                    + "\"Timeout: Too large resource version: 7, current: 5\", \"details\": {\"causes\": "
                    + "[{\"reason\": \"ResourceVersionTooLarge\"}], \"retryAfterSeconds\": 1}}";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch testEnds = new CountDownLatch(1);
    private final AtomicInteger lists = new AtomicInteger();
    private final BlockingQueue<String> asked = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> pauses = new LinkedBlockingQueue<>();
    private final BlockingQueue<Refusal> refusals = new LinkedBlockingQueue<>();
    private HttpServer server;
    private ListWatch<String> watch;

    /**
     * The server's response to a watch request.
     *
     * @param status HTTP status; 200 = the watch starts and the body is sent as its content
     */
    private record Refusal(int status, String retryAfter, String body) {}

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        watch = new ListWatch<>(
                FakeApiServer.http(server, 30_000), "/api/v1/pods", pod -> "", new Nobody(), pauses::add);
    }

    @AfterEach
    void end() {
        watch.close();
        testEnds.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 429, 500, 502, 503, 504})
    void retriesFromTheSameVersion(int status) throws Exception {
        refusals.add(new Refusal(status, "", ""));

        threads.execute(watch);

        assertThat(nextWatchVersion()).isEqualTo("7");
        assertThat(nextWatchVersion()).isEqualTo("7");
        assertThat(lists).hasValue(1);
    }

    @Test
    void respectsRetryAfter() throws Exception {
        refusals.add(new Refusal(429, "1", ""));

        threads.execute(watch);

        nextWatchVersion();
        nextWatchVersion();
        assertThat(pauses.remove()).isBetween(1_000L, 1_500L);
        assertThat(lists).hasValue(1);
    }

    @Test
    void retriesAfterATemporaryErrorEvent() throws Exception {
        refusals.add(new Refusal(200, "", event("{\"code\": 429, \"details\": {\"retryAfterSeconds\": 1}}")));

        threads.execute(watch);

        nextWatchVersion();
        nextWatchVersion();
        assertThat(pauses.remove()).isBetween(1_000L, 1_500L);
        assertThat(lists).hasValue(1);
    }

    /**
     * An object that the server cannot decode fails every watch that starts before the object's resource version. Only
     * a new list gets past that object.
     */
    @Test
    void listsAgainAfterTheSameErrorTwice() throws Exception {
        String undecodable = event("{\"code\": 500, \"reason\": \"InternalError\", \"message\": \"cannot decode\"}");
        refusals.addAll(List.of(new Refusal(200, "", undecodable), new Refusal(200, "", undecodable)));

        threads.execute(watch);

        for (int i = 0; i < 3; i++) {
            assertThat(nextWatchVersion()).isEqualTo("7");
        }
        assertThat(lists).hasValue(2);
    }

    @Test
    void listsAgainIfTheVersionHasExpired() throws Exception {
        refusals.add(new Refusal(410, "", "{\"code\": 410, \"reason\": \"Expired\"}"));

        threads.execute(watch);

        nextWatchVersion();
        nextWatchVersion();
        assertThat(lists).hasValue(2);
    }

    @Test
    void listsAgainIfTheVersionIsTooLarge() throws Exception {
        refusals.add(new Refusal(504, "", TOO_LARGE));
        refusals.add(new Refusal(200, "", event(TOO_LARGE)));

        threads.execute(watch);

        for (int i = 0; i < 3; i++) {
            nextWatchVersion();
        }
        assertThat(lists).hasValue(3);
    }

    private static String event(String status) {
        return "{\"type\": \"ERROR\", \"object\": " + status + "}\n";
    }

    private String nextWatchVersion() throws InterruptedException {
        String next = asked.poll(20, TimeUnit.SECONDS);
        assertThat(next).as("the next watch").isNotNull();
        return next;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        if (!query.contains("watch=true")) {
            lists.incrementAndGet();
            say(exchange, new Refusal(200, "", "{\"metadata\": {\"resourceVersion\": \"7\"}, \"items\": []}"));
            return;
        }
        Refusal refusal = refusals.poll();
        asked.add(query.replaceAll(".*resourceVersion=", ""));
        if (refusal == null) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
            hold();
            exchange.close();
        } else {
            say(exchange, refusal);
        }
    }

    private static void say(HttpExchange exchange, Refusal refusal) throws IOException {
        byte[] body = refusal.body().getBytes(StandardCharsets.UTF_8);
        if (!refusal.retryAfter().isEmpty()) {
            exchange.getResponseHeaders().set("Retry-After", refusal.retryAfter());
        }
        exchange.sendResponseHeaders(refusal.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void hold() {
        try {
            testEnds.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static final class Nobody implements ListWatch.Sink<String> {
        @Override
        public void listed(List<String> items) {}

        @Override
        public void changed(String item) {}

        @Override
        public void deleted(String item, long version) {}

        @Override
        public void clusterRestored() {}
    }
}
