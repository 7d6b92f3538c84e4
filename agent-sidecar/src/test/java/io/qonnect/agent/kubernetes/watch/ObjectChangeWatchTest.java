package io.qonnect.agent.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.FakeApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObjectChangeWatchTest {
    private final BlockingQueue<Boolean> connectedAtCall = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> queries = new LinkedBlockingQueue<>();
    private HttpServer server;
    private ObjectChangeWatch watch;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        watch = new ObjectChangeWatch(FakeApiServer.http(server, 0), "/configmaps", "holder", this::onChange);
        watch.start();
    }

    @AfterEach
    void stop() {
        watch.close();
        server.stop(0);
    }

    @Test
    void callsTheListenerForChangesAndWhenTheConnectionEnds() throws InterruptedException {
        assertThat(nextCall()).as("listed").isFalse();
        assertThat(nextCall()).as("connected").isTrue();
        assertThat(nextCall()).as("modified").isTrue();
        assertThat(nextCall()).as("deleted").isTrue();
        assertThat(nextCall()).as("disconnected").isFalse();
        assertThat(queries.stream().limit(2))
                .hasSize(2)
                .allMatch(query -> query.contains("fieldSelector=metadata.name=holder&"));
    }

    private void onChange() {
        connectedAtCall.add(watch.isConnected());
    }

    private boolean nextCall() throws InterruptedException {
        return Objects.requireNonNull(connectedAtCall.poll(20, TimeUnit.SECONDS), "the listener was not called");
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        queries.add(query);
        String json = query.contains("watch=true")
                ? event("MODIFIED", 2) + event("DELETED", 3)
                : "{'metadata': {'resourceVersion': '1'}, 'items': []}";
        byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static String event(String type, int version) {
        return "{'type': '" + type + "', 'object': {'metadata': {'resourceVersion': '" + version + "'}}}\n";
    }
}
