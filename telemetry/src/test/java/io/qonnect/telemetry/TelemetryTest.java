package io.qonnect.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TelemetryTest {
    private static List<String> start(String variable, String value, Health health) {
        return Telemetry.start(Map.of(variable, value), "lead", "1.2.3", health);
    }

    @Test
    void listensOnLoopbackUnlessToldOtherwise() {
        assertThat(List.of("9464", ":9464", "[::1]:9464"))
                .allMatch(text ->
                        ListenAddress.parse(text).orElseThrow().getAddress().isLoopbackAddress());
        assertThat(ListenAddress.parse("0.0.0.0:9464")
                        .orElseThrow()
                        .getAddress()
                        .isAnyLocalAddress())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "0", "65536", "http://127.0.0.1:9464", "::1:9464", "localhost"})
    void refusesMalformedAddress(String text) {
        assertThat(start("QONNECT_METRICS_ADDRESS", text, new Health()))
                .singleElement()
                .asString()
                .contains("it must be PORT or HOST:PORT");
    }

    @Test
    void namesPortThatIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(start("QONNECT_METRICS_ADDRESS", ":" + taken.getLocalPort(), new Health()))
                    .singleElement()
                    .asString()
                    .contains("cannot be opened");
        }
    }

    @Test
    void namesMalformedEndpoint() {
        assertThat(start("OTEL_EXPORTER_OTLP_ENDPOINT", "collector:4318", new Health()))
                .singleElement()
                .asString()
                .startsWith("The OTEL_* variables cannot be used");
    }

    @Test
    void passesTraceOnWithoutEndpoint() {
        assertThat(Traces.span("step", "parent", Instant.now(), Map.of())).isEqualTo("parent");
    }

    @Test
    void servesMetricsAndHealth() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Health health = new Health();
        Counter early = Metrics.counter("qonnect.early");
        assertThat(start("QONNECT_METRICS_ADDRESS", Integer.toString(port), health))
                .isEmpty();
        early.increment();
        Telemetry.beforeScrape(() -> {
            Metrics.counter("qonnect.refreshes").increment();
            return new CompletableFuture<>();
        });

        assertThat(get(port, "/livez").statusCode()).isEqualTo(200);
        assertThat(get(port, "/readyz").statusCode()).isEqualTo(503);
        health.setChecks(() -> false, () -> true);
        assertThat(get(port, "/livez").statusCode()).isEqualTo(503);
        assertThat(get(port, "/readyz").statusCode()).isEqualTo(200);
        assertThat(get(port, "/").statusCode()).isEqualTo(404);
        assertThat(get(port, "/metrics").body())
                .contains(
                        "qonnect_early_total 1.0",
                        "qonnect_refreshes_total 1.0",
                        "jvm_memory_used_bytes",
                        "qonnect_ready{process=\"lead\",version=\"1.2.3\"} 1.0");
    }

    private static HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
