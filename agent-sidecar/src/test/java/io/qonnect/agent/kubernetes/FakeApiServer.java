package io.qonnect.agent.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.OkHttpClient;

/** An API server that knows a few paths and answers 404 for all others. */
public final class FakeApiServer implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    public final List<String> asked = new CopyOnWriteArrayList<>();

    public FakeApiServer() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    public KubeHttpClient http() {
        return http(server, 10_000);
    }

    /**
     * Returns a client for a test server.
     *
     * @param silenceMillis read timeout; 0 = none
     */
    public static KubeHttpClient http(HttpServer server, int silenceMillis) {
        return new KubeHttpClient(
                "http://127.0.0.1:" + server.getAddress().getPort(),
                new OkHttpClient.Builder()
                        .readTimeout(Duration.ofMillis(silenceMillis))
                        .build());
    }

    /** Sets the JSON response for a path. Single quotes in the JSON are replaced with double quotes. */
    public FakeApiServer at(String path, String json) {
        answers.put(path, json.replace('\'', '"'));
        return this;
    }

    /** Adds an API version with one namespaced kind. */
    public FakeApiServer version(String root, String plural, String kind) {
        return at(
                root,
                "{'resources':[{'name':'" + plural + "','kind':'" + kind
                        + "','namespaced':true,'verbs':['get','list']}]}");
    }

    void gone(String path) {
        answers.remove(path);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        asked.add(exchange.getRequestMethod() + " " + path);
        String answer = answers.get(path);
        byte[] body = (answer == null ? "404 page not found\n" : answer).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer == null ? 404 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
