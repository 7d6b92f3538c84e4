package io.qonnect.telemetry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Serves {@code /metrics} in Prometheus' text format, {@code /livez} and {@code /readyz}, until the process ends. */
final class MetricsServer {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    /** Number of threads. With a single one, a slow scrape would delay the probes. */
    private static final int THREADS = 2;

    /** Longest wait of a scrape for fresh values. The kubelet gives a probe, which needs a thread too, one second. */
    private static final long REFRESH_TIMEOUT_MILLIS = 400;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Health health;
    private final List<Supplier<CompletableFuture<?>>> refreshes;

    private MetricsServer(Health health, List<Supplier<CompletableFuture<?>>> refreshes) {
        this.refreshes = refreshes;
        this.health = health;
    }

    static void start(
            InetSocketAddress address,
            String process,
            String version,
            Health health,
            List<Supplier<CompletableFuture<?>>> refreshes)
            throws IOException {
        // limit the time per request, in seconds, so that clients that never finish a request cannot occupy all threads
        System.setProperty("sun.net.httpserver.maxReqTime", "5");
        System.setProperty("sun.net.httpserver.maxRspTime", "30");
        HttpServer http = HttpServer.create(address, 0);
        MetricsServer server = new MetricsServer(health, refreshes);
        server.register(process, version);
        http.createContext("/", server::answer);
        http.setExecutor(Executors.newFixedThreadPool(THREADS, task -> new Thread(task, "metrics")));
        http.start();
    }

    private void register(String process, String version) {
        List.of(
                        new JvmMemoryMetrics(),
                        new JvmGcMetrics(),
                        new JvmThreadMetrics(),
                        new ProcessorMetrics(),
                        new UptimeMetrics())
                .forEach(binder -> binder.bindTo(registry));
        Gauge.builder("qonnect.ready", () -> health.isReady() ? 1 : 0)
                .description("Whether the process is ready, as at /readyz")
                .tags("process", process, "version", version)
                .register(registry);
        Metrics.addRegistry(registry);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            switch (exchange.getRequestURI().getPath()) {
                case "/metrics" -> send(exchange, 200, scrape());
                case "/livez" -> check(exchange, health.isLive());
                case "/readyz" -> check(exchange, health.isReady());
                default -> send(exchange, 404, "The paths are /metrics, /livez and /readyz.\n");
            }
        }
    }

    private String scrape() {
        CompletableFuture.allOf(refreshes.stream().map(Supplier::get).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, REFRESH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        return registry.scrape();
    }

    private static void check(HttpExchange exchange, boolean passed) throws IOException {
        send(exchange, passed ? 200 : 503, passed ? "ok\n" : "failed\n");
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", TEXT);
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
