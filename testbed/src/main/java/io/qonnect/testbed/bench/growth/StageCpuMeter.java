package io.qonnect.testbed.bench.growth;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Adds up the CPU time that the calling thread spends in each Kafka Streams stage and in the lead. A {@link Core} names
 * one of these stages, not a processor core. Measured calls must not be nested.
 */
final class StageCpuMeter {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    enum Core {
        intake,
        assess,
        score,
        lead
    }

    private final Map<Core, Long> nanos = new EnumMap<>(Core.class);

    <T> T measure(Core core, Supplier<T> work) {
        long startNanos = THREADS.getCurrentThreadCpuTime();
        T result = work.get();
        nanos.merge(core, THREADS.getCurrentThreadCpuTime() - startNanos, Long::sum);
        return result;
    }

    void reset() {
        nanos.clear();
    }

    /** Returns the mean CPU milliseconds per event for each stage that has run since the last reset. */
    Map<Core, Double> millisPer(int events) {
        Map<Core, Double> millis = new EnumMap<>(Core.class);
        nanos.forEach((core, sum) -> millis.put(core, Math.round(sum / 1e3 / events) / 1e3));
        return millis;
    }
}
