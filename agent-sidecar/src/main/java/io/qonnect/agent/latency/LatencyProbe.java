package io.qonnect.agent.latency;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the latency to an address: the time to open a TCP connection, which is one round trip. The host name is
 * resolved before each measurement.
 */
public final class LatencyProbe implements Runnable {
    /** Recommended interval between measurements. */
    public static final long INTERVAL_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(LatencyProbe.class);
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final double NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final InetSocketAddress target;
    private final Consumer<OptionalDouble> listener;
    private final SmoothedLatency smoothedLatency = new SmoothedLatency();
    private boolean answered = true;

    /**
     * Creates the probe.
     *
     * @param target the address, unresolved
     * @param listener called after each run with the typical round-trip time in milliseconds; empty = most
     *     measurements failed
     */
    public LatencyProbe(InetSocketAddress target, Consumer<OptionalDouble> listener) {
        this.target = target;
        this.listener = listener;
    }

    @Override
    public void run() {
        do {
            smoothedLatency.add(measure());
        } while (answered && smoothedLatency.needsSamples());
        listener.accept(smoothedLatency.typical());
    }

    private OptionalDouble measure() {
        try (Socket socket = new Socket()) {
            InetSocketAddress found = new InetSocketAddress(target.getHostString(), target.getPort());
            long startNanos = System.nanoTime();
            socket.connect(found, TIMEOUT_MILLIS);
            double millis = (System.nanoTime() - startNanos) / NANOS;
            answered = true;
            return OptionalDouble.of(millis);
        } catch (IOException failed) {
            if (answered) {
                LOG.warn("the latency cannot be measured to={} why={}", target, failed.toString());
            }
            answered = false;
            return OptionalDouble.empty();
        }
    }
}
