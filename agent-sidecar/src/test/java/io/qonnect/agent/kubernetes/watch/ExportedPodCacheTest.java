package io.qonnect.agent.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.FakeApiServer;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExportedPodCacheTest {
    private final AtomicInteger requests = new AtomicInteger();
    private final List<Long> pausesMillis = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void pausesBeforeEachRetry() {
        assertThat(cache(500, 429, 200).of(pod("a"))).isPresent();

        assertThat(pausesMillis).containsExactly(250L, 1_000L);
    }

    @Test
    void asksOnceForADeletedPod() {
        assertThat(cache(404).of(pod("a"))).isEmpty();

        assertThat(requests).hasValue(1);
    }

    @Test
    void doesNotWaitForEveryPodDuringAnOutage() {
        ExportedPodCache cache = cache(500);

        assertThat(cache.of(pod("a"))).isEmpty();
        assertThat(cache.of(pod("b"))).isEmpty();

        assertThat(requests).hasValue(4);
    }

    /** Returns a cache whose server answers with these statuses, and then repeats the last one. */
    private ExportedPodCache cache(int... statuses) {
        server.createContext("/", exchange -> {
            int status = statuses[Math.min(requests.getAndIncrement(), statuses.length - 1)];
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        return new ExportedPodCache(FakeApiServer.http(server, 10_000), pausesMillis::add);
    }

    private static JsonNode pod(String name) {
        return Json.mapper()
                .createObjectNode()
                .put("uid", name)
                .put("namespace", "shop")
                .put("name", name);
    }
}
