package io.qonnect.telemetry;

import io.micrometer.core.instrument.Metrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Starts the metrics, health endpoints and traces of a process, as far as its environment asks for them. The code of a
 * process records into Micrometer's global registry and into {@link Traces}; both do nothing until they are started.
 */
public final class Telemetry {
    private static final String ADDRESS = "QONNECT_METRICS_ADDRESS";
    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(?:([^\\s:/]*|\\[[0-9a-fA-F:.]+]):)?([1-9][0-9]{0,4})");
    private static final int HIGHEST_PORT = 65_535;

    private Telemetry() {}

    /**
     * Returns one sentence for each setting that cannot be used; empty = everything that was asked for runs.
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
        Optional<InetSocketAddress> address = address(text);
        if (address.isEmpty()) {
            problems.add(ADDRESS + " is \"" + text + "\"; it must be PORT or HOST:PORT, an IPv6 address in brackets.");
            return problems;
        }
        try {
            MetricsServer.start(address.get(), process, version, health);
        } catch (IOException failed) {
            problems.add(ADDRESS + " is \"" + text + "\", which cannot be opened: " + failed.getMessage() + ".");
        }
        return problems;
    }

    /** Parses an address. Without a host it is on the loopback interface. */
    static Optional<InetSocketAddress> address(String text) {
        Matcher matcher = HOST_AND_PORT.matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > HIGHEST_PORT) {
            return Optional.empty();
        }
        String host = matcher.group(1);
        int port = Integer.parseInt(matcher.group(2));
        return Optional.of(
                host == null || host.isEmpty()
                        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                        : new InetSocketAddress(host, port));
    }

    /** Returns whether metrics are served, so that values are worth computing. */
    public static boolean hasMetrics() {
        return !Metrics.globalRegistry.getRegistries().isEmpty();
    }
}
