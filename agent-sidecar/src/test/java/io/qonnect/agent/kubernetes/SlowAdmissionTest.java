package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlowAdmissionTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch webhook = new CountDownLatch(1);
    private final CountDownLatch end = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void startServerWithAWebhook() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void end() {
        end.countDown();
        webhook.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    /**
     * Writes pass through admission webhooks, so they need a longer timeout than reads. With the read timeout, the
     * agent would give up before the server names an unresponsive webhook, or skips an optional webhook.
     */
    @Test
    void waitsLongerForWritesThanForReads() throws Exception {
        KubeHttpClient http = FakeApiServer.http(server, 300);
        KubeMemberClusterApi api = new KubeMemberClusterApi(http);
        ObjectNode config =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
        config.putObject("metadata").put("name", "web").put("namespace", "shop");

        Future<?> written = threads.submit(() -> api.apply(config, true));
        assertThat(asked.await(20, TimeUnit.SECONDS)).isTrue();
        assertThatThrownBy(() -> http.get("/silent")).hasMessageContaining("did not answer");
        webhook.countDown();

        assertThat(written.get(20, TimeUnit.SECONDS)).hasToString("{\"kind\":\"ConfigMap\"}");
    }

    private void answer(HttpExchange exchange) throws IOException {
        String answer = "{\"resources\":[{\"name\":\"configmaps\",\"kind\":\"ConfigMap\",\"namespaced\":true}]}";
        try {
            if (exchange.getRequestURI().getPath().equals("/silent")) {
                end.await();
            } else if (exchange.getRequestMethod().equals("PATCH")) {
                asked.countDown();
                webhook.await();
                answer = "{\"kind\":\"ConfigMap\"}";
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        byte[] body = answer.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
