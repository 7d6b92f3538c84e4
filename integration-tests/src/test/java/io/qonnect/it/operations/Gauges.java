package io.qonnect.it.operations;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Values that a test sets and a Prometheus scrapes. */
public final class Gauges implements AutoCloseable {

    private final HttpServer server;
    private final Map<String, Double> values = new ConcurrentHashMap<>();
    private volatile CompletableFuture<Instant> nextScrape = new CompletableFuture<>();

    public Gauges() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/metrics", exchange -> {
            CompletableFuture<Instant> scrape = nextScrape;
            byte[] text = values.entrySet().stream()
                    .map(series -> series.getKey() + " " + series.getValue() + "\n")
                    .collect(Collectors.joining())
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text);
            exchange.close();
            scrape.complete(Instant.now());
        });
        server.start();
    }

    public String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public void set(String name, String cluster, double value) {
        set(name, cluster, "", value);
    }

    /** Sets a series that has more labels, such as {@code zone="package"}. */
    void set(String name, String cluster, String labels, double value) {
        values.put("%s{cluster=\"%s\",%s}".formatted(name, cluster, labels), value);
    }

    /** Waits for the next scrape, and returns its time. */
    public Instant awaitScrape() {
        nextScrape = new CompletableFuture<>();
        return nextScrape.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
