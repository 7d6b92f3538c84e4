package io.qonnect.agent.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.FakeApiServer;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ListWatchTest {
    private static final String GONE =
            "{\"type\": \"ERROR\", \"object\": {\"code\": 410, \"message\": \"too old resource version\"}}\n";
    private static final String BOOKMARK =
            "{\"type\": \"BOOKMARK\", \"object\": {\"metadata\": {\"resourceVersion\": \"2\"}}}\n";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger lists = new AtomicInteger();
    private final List<Long> pauses = Collections.synchronizedList(new ArrayList<>());
    private HttpServer server;
    private ListWatch<String> watch;
    private CountDownLatch listed = new CountDownLatch(0);
    private volatile String events = GONE;
    private final List<String> steps = Collections.synchronizedList(new ArrayList<>());
    private volatile int pages;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        KubeHttpClient http = FakeApiServer.http(server, 0);
        watch = new ListWatch<>(http, "/api/v1/pods", this::view, new Nobody(), pauses::add);
    }

    @AfterEach
    void end() {
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void backsOffIfVersionsKeepExpiring() throws Exception {
        list(5);

        assertThat(pauses.get(0)).isBetween(50L, 75L);
        assertThat(pauses.get(1)).isBetween(100L, 150L);
        assertThat(pauses.get(2)).isBetween(200L, 300L);
    }

    @Test
    void listsAgainAtOnceAfterAWorkingWatch() throws Exception {
        events = BOOKMARK + GONE;

        list(12);

        assertThat(pauses).isEmpty();
    }

    /** With as few as 900 pods, the JSON of all pages together exceeds the agent's memory. */
    @Test
    void convertsEachPageBeforeReadingTheNext() throws Exception {
        pages = 3;

        list(3);

        assertThat(steps.subList(0, 7)).containsExactly("page", "pod 1", "pod 2", "page", "pod 1", "pod 2", "page");
    }

    private String view(JsonNode item) {
        String name = item.path("metadata").path("name").asText();
        steps.add(name);
        return name;
    }

    private void list(int times) throws InterruptedException {
        listed = new CountDownLatch(times);
        Thread thread = new Thread(watch, "watch");
        thread.start();
        assertThat(listed.await(20, TimeUnit.SECONDS)).isTrue();
        watch.close();
        thread.interrupt();
        thread.join(20_000);
        assertThat(thread.isAlive()).isFalse();
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean watching = String.valueOf(exchange.getRequestURI().getQuery()).contains("watch=true");
        if (!watching) {
            steps.add("page");
            lists.incrementAndGet();
            listed.countDown();
        }
        byte[] body = (watching ? events : page()).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private String page() {
        if (pages == 0) {
            return "{\"metadata\": {\"resourceVersion\": \"1\"}, \"items\": []}";
        }
        String more = lists.get() < pages ? ", \"continue\": \"more\"" : "";
        return "{\"kind\": \"PodList\", \"metadata\": {\"resourceVersion\": \"1\"" + more + "}, \"items\": ["
                + "{\"metadata\": {\"name\": \"pod 1\"}}, {\"metadata\": {\"name\": \"pod 2\"}}]}";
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
