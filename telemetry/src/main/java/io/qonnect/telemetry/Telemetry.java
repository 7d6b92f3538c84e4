package io.qonnect.telemetry;

import io.micrometer.core.instrument.Metrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Starts the metrics, health endpoints and traces that a process's environment enables. Processes record into
 * Micrometer's global registry and into {@link Traces}. The registry and the traces discard everything until this class
 * starts them.
 */
public final class Telemetry {
    private static final String ADDRESS = "QONNECT_METRICS_ADDRESS";

    private static final List<Supplier<CompletableFuture<?>>> REFRESHES = new CopyOnWriteArrayList<>();

    private Telemetry() {}

    /**
     * Starts what the environment enables. Returns one sentence for each unusable setting; empty = everything that was
     * requested is running.
     *
     * @param process {@code lead}, {@code streams}, {@code agent} or {@code watchdog}
     */
    public static List<String> start(Map<String, String> environment, String process, String version, Health health) {
        List<String> problems = new ArrayList<>();
        Traces.start(environment, process, version).ifPresent(problems::add);
        String text = environment.getOrDefault(ADDRESS, "").strip();
        if (text.isEmpty()) {
            return problems;
        }
        Optional<InetSocketAddress> address = ListenAddress.parse(text).filter(parsed -> parsed.getPort() > 0);
        if (address.isEmpty()) {
            problems.add(ADDRESS + " is \"" + text + "\"; it must be " + ListenAddress.FORM + ".");
            return problems;
        }
        try {
            MetricsServer.start(address.get(), process, version, health, REFRESHES);
        } catch (IOException failed) {
            problems.add(ADDRESS + " is \"" + text + "\", which cannot be opened: " + failed.getMessage() + ".");
        }
        return problems;
    }

    /** Returns whether metrics are served. If not, callers can skip computing metric values. */
    public static boolean hasMetrics() {
        return !Metrics.globalRegistry.getRegistries().isEmpty();
    }

    /**
     * Registers a refresh of values that are too costly to keep current. Each scrape starts the refresh and waits
     * briefly for it. If the refresh takes longer, the scrape returns the previous values.
     */
    public static void beforeScrape(Supplier<CompletableFuture<?>> refresh) {
        REFRESHES.add(refresh);
    }
}
