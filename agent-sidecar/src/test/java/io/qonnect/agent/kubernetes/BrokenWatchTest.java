package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.watch.ListWatch;
import java.io.IOException;
import java.io.OutputStream;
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

/** Checks that a new watch continues from the last resource version, regardless of how the previous watch ended. */
class BrokenWatchTest {
    private static final int MEBIBYTE = 1024 * 1024;
    private static final int PATIENCE_MILLIS = 30_000;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch testEnds = new CountDownLatch(1);
    private final AtomicInteger lists = new AtomicInteger();
    private final AtomicInteger restores = new AtomicInteger();
    private volatile String items = "";

    /** The newest resource version of the fake server. */
    private final AtomicInteger newest = new AtomicInteger(1);

    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    private final BlockingQueue<Told> answers = new LinkedBlockingQueue<>();
    private HttpServer server;
    private ListWatch<String> watch;

    /** A watch request that the server received, with its resource version and its time. */
    private record Asked(String version, long nanos) {}

    /** Writes the events that the server sends in response to one watch request. */
    private interface Told {
        void tell(OutputStream body) throws IOException;
    }

    @BeforeEach
    void aServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        watch = watch(PATIENCE_MILLIS);
    }

    /**
     * Creates the watch under test.
     *
     * @param silenceMillis read timeout of the watch
     */
    private ListWatch<String> watch(int silenceMillis) {
        KubeHttpClient http = FakeApiServer.http(server, silenceMillis);
        return new ListWatch<>(
                http, "/api/v1/pods", pod -> pod.at("/metadata/name").asText(), new Changed());
    }

    @AfterEach
    void end() {
        watch.close();
        testEnds.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void readsEventsAfterManyMebibytes() throws Exception {
        String filling = "x".repeat(MEBIBYTE);
        answers.add(body -> {
            for (int version = 2; version < 19; version++) {
                body.write(event("busy", version, filling));
            }
            body.write(event("last", 19, ""));
        });

        threads.execute(watch);

        for (int i = 0; i < 17; i++) {
            assertThat(changed.poll(20, TimeUnit.SECONDS)).isEqualTo("busy");
        }
        assertThat(changed.poll(20, TimeUnit.SECONDS)).isEqualTo("last");
        assertThat(asks()).isEqualTo("1");
        assertThat(asks()).isEqualTo("19");
    }

    @Test
    void continuesAfterTheLastEvent() throws Exception {
        answers.add(body -> {
            body.write(event("first", 7, ""));
            body.write("{\"type\": \"MODIFIED\", \"obj".getBytes(StandardCharsets.UTF_8));
        });

        threads.execute(watch);

        assertThat(asks()).isEqualTo("1");
        assertThat(asks()).isEqualTo("7");
        assertThat(lists).hasValue(1);
        assertThat(restores).hasValue(0);
    }

    /**
     * After the server's store is restored from a backup, the server's resource version is below the one that the agent
     * knows. A watch from the known version would receive no events until the server has caught up.
     */
    @Test
    void listsAgainIfTheServerIsBehind() throws Exception {
        answers.add(body -> {
            body.write(event("first", 7, ""));
            newest.set(3);
            body.write("{\"type\": \"MODIFIED\", \"obj".getBytes(StandardCharsets.UTF_8));
        });

        threads.execute(watch);

        assertThat(asks()).isEqualTo("1");
        assertThat(asks()).isEqualTo("3");
        assertThat(lists).hasValue(2);
        assertThat(restores).as("how often it was told").hasValue(1);
    }

    /**
     * The server's store was restored from a backup, but its new resource versions are higher than all that the agent
     * knows. The agent must detect the restore nevertheless.
     */
    @Test
    void noticesALostChangeDespiteHigherVersions() throws Exception {
        answers.add(body -> {
            body.write(event("first", 7, ""));
            newest.set(1_000);
            items = "{\"metadata\": {\"name\": \"first\", \"uid\": \"of-first\", \"resourceVersion\": \"5\"}}";
            body.write("{\"type\": \"ERROR\", \"object\": {\"code\": 410}}".getBytes(StandardCharsets.UTF_8));
        });

        threads.execute(watch);

        assertThat(asks()).isEqualTo("1");
        assertThat(asks()).isEqualTo("1000");
        assertThat(restores).hasValue(1);
    }

    /** A firewall may drop a connection silently. Only HTTP/2 has pings that would detect the drop. */
    @Test
    void restartsASilentWatch() throws Exception {
        answers.add(body -> {
            body.write(event("first", 7, ""));
            body.flush();
            hold();
        });

        watch = watch(300);
        threads.execute(watch);

        assertThat(asks()).isEqualTo("1");
        assertThat(asks()).isEqualTo("7");
        assertThat(lists).hasValue(1);
    }

    @Test
    void backsOffIfWatchesEndAtOnce() throws Exception {
        for (int i = 0; i < 4; i++) {
            answers.add(body -> {});
        }

        threads.execute(watch);

        long before = ask().nanos();
        for (int pause = 50; pause <= 400; pause *= 2) {
            long next = ask().nanos();
            assertThat(TimeUnit.NANOSECONDS.toMillis(next - before)).isGreaterThanOrEqualTo(pause - 5);
            before = next;
        }
    }

    private String asks() throws InterruptedException {
        return ask().version();
    }

    private Asked ask() throws InterruptedException {
        Asked next = asked.poll(20, TimeUnit.SECONDS);
        assertThat(next).as("the next watch").isNotNull();
        return next;
    }

    private byte[] event(String name, int version, String filling) {
        newest.set(version);
        return ("{\"type\": \"MODIFIED\", \"object\": {\"metadata\": {\"name\": \"" + name
                        + "\", \"uid\": \"of-" + name + "\", \"resourceVersion\": \"" + version
                        + "\", \"annotations\": {\"filling\": \"" + filling
                        + "\"}}}}\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        if (!query.contains("watch=true")) {
            lists.addAndGet(query.endsWith("limit=1") ? 0 : 1);
            byte[] page = ("{\"metadata\": {\"resourceVersion\": \"" + newest + "\"}, \"items\": [" + items + "]}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
            return;
        }
        asked.add(new Asked(query.replaceAll(".*resourceVersion=", ""), System.nanoTime()));
        Told told = answers.poll();
        exchange.sendResponseHeaders(200, 0);
        if (told == null) {
            exchange.getResponseBody().flush();
            hold();
        } else {
            told.tell(exchange.getResponseBody());
        }
        exchange.close();
    }

    private void hold() {
        try {
            testEnds.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Changed implements ListWatch.Sink<String> {
        @Override
        public void listed(List<String> items) {}

        @Override
        public void changed(String item) {
            changed.add(item);
        }

        @Override
        public void deleted(String item, long version) {}

        @Override
        public void clusterRestored() {
            restores.incrementAndGet();
        }
    }
}
