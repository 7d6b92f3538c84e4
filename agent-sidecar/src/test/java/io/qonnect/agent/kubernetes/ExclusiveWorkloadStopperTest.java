package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the watchdog stops many large workloads within its memory limit. A watchdog that ran out of memory would
 * leave exclusive workloads running while they are started in another cluster.
 */
class ExclusiveWorkloadStopperTest {
    private static final int DEPLOYMENTS = 2_000;
    private static final Pattern QUERY = Pattern.compile("(limit|continue)=(\\d+)");

    /** Environment variables of about 4 KB for each Deployment. */
    private static final String VARIABLES = IntStream.range(0, 100)
            .mapToObj(i -> "{\"name\":\"VARIABLE_" + i + "\",\"value\":\"" + i + "\"}")
            .collect(Collectors.joining(","));

    private final Set<String> stopped = ConcurrentHashMap.newKeySet();

    @Test
    void stopsAllWorkloadsWithinItsMemoryLimit() throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        try {
            Process watchdog = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "@src/main/jvm/watchdog.options",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Stop.class.getName(),
                            "http://127.0.0.1:" + server.getAddress().getPort())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(watchdog.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(watchdog.waitFor()).as(output).isZero();
            assertThat(stopped).hasSize(DEPLOYMENTS);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void stopsAPipeBeforeItsDeploymentAndIgnoresKindsThatAreNotServed() throws IOException, ApiFailure {
        List<String> patched = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            JsonNode patch = Json.mapper().readTree(exchange.getRequestBody());
            if (patch.at("/spec/replicas").asInt(1) == 0) {
                patched.add(path);
            }
            String items = path.endsWith("/pipes") ? "{\"metadata\":{\"namespace\":\"shop\",\"name\":\"clock\"}}" : "";
            exchange.sendResponseHeaders(path.endsWith("/integrations") ? 404 : 200, 0);
            exchange.getResponseBody()
                    .write(("{\"metadata\":{},\"items\":[" + items + "]}").getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            KubeHttpClient http =
                    new KubeHttpClient("http://127.0.0.1:" + server.getAddress().getPort(), new OkHttpClient());

            assertThat(new ExclusiveWorkloadStopper(http).stop("1")).containsExactly("shop/clock");
            assertThat(patched)
                    .containsExactly(
                            "/apis/camel.apache.org/v1/namespaces/shop/pipes/clock",
                            "/apis/apps/v1/namespaces/shop/deployments/clock");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"200, true", "404, true", "403, false"})
    void mayStopIntegrationsUnlessItIsForbiddenToListThem(int status, boolean may) throws IOException, ApiFailure {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(
                    exchange.getRequestURI().getPath().endsWith("/integrations") ? status : 200, 0);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            KubeHttpClient http =
                    new KubeHttpClient("http://127.0.0.1:" + server.getAddress().getPort(), new OkHttpClient());

            assertThat(new ExclusiveWorkloadStopper(http).mayStopOperated()).isEqualTo(may);
        } finally {
            server.stop(0);
        }
    }

    /** Stops all workloads as the watchdog does, in a process of its own. */
    static final class Stop {
        private Stop() {}

        public static void main(String[] args) throws ApiFailure {
            new ExclusiveWorkloadStopper(new KubeHttpClient(args[0], new OkHttpClient())).stop("1");
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        exchange.getRequestBody().readAllBytes();
        if (exchange.getRequestMethod().equals("PATCH")) {
            stopped.add(path);
        }
        boolean list = path.endsWith("/deployments");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody()
                .write((list ? page(exchange.getRequestURI().getQuery()) : "{}").getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    private static String page(String query) {
        int from = 0;
        int limit = DEPLOYMENTS;
        for (Matcher field = QUERY.matcher(query); field.find(); ) {
            int number = Integer.parseInt(field.group(2));
            from = field.group(1).equals("continue") ? number : from;
            limit = field.group(1).equals("limit") ? number : limit;
        }
        int next = Math.min(DEPLOYMENTS, from + limit);
        String items = IntStream.range(from, next)
                .mapToObj(i -> "{\"metadata\":{\"namespace\":\"shop\",\"name\":\"d" + i
                        + "\",\"resourceVersion\":\"1\"}," + "\"spec\":{\"replicas\":1,\"env\":[" + VARIABLES + "]}}")
                .collect(Collectors.joining(","));
        String more = next < DEPLOYMENTS ? "\"continue\":\"" + next + "\"" : "";
        return "{\"metadata\":{" + more + "},\"items\":[" + items + "]}";
    }
}
