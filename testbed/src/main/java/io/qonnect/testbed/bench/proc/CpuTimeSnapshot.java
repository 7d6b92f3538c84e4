package io.qonnect.testbed.bench.proc;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** A snapshot of the CPU time that each process of a federation has used so far, including its child processes. */
public final class CpuTimeSnapshot {
    private final long atNanos;
    private final Map<String, Double> byPart;
    private final double ownSeconds;

    CpuTimeSnapshot(long atNanos, Map<String, Double> byPart, double ownSeconds) {
        this.atNanos = atNanos;
        this.byPart = new TreeMap<>(byPart);
        this.ownSeconds = ownSeconds;
    }

    /**
     * Reads the CPU times of the given processes.
     *
     * @param pids process ids by process name
     */
    public static CpuTimeSnapshot now(Map<String, Long> pids) {
        ProcTable table = ProcTable.now();
        Map<String, Double> byPart = new TreeMap<>();
        pids.forEach((part, pid) -> table.withChildren(pid).ifPresent(s -> byPart.put(part, s)));
        // count this JVM without its children, because the federation's processes may be children of this JVM
        OptionalDouble own = table.withoutChildren(ProcessHandle.current().pid());
        return new CpuTimeSnapshot(System.nanoTime(), byPart, own.orElse(0));
    }

    /**
     * Returns the CPU seconds used since an earlier snapshot, by process category. Processes that ended in between are
     * left out.
     */
    public Map<ProcessCategory, Double> since(CpuTimeSnapshot before) {
        Map<ProcessCategory, Double> seconds = new EnumMap<>(ProcessCategory.class);
        for (ProcessCategory owner : ProcessCategory.values()) {
            seconds.put(owner, 0.0);
        }
        byPart.forEach((part, now) -> {
            Double previous = before.byPart.get(part);
            if (previous != null) {
                seconds.merge(ProcessCategory.of(part), now - previous, Double::sum);
            }
        });
        seconds.put(ProcessCategory.bench, ownSeconds - before.ownSeconds);
        return seconds;
    }

    /** Returns the CPU use of one process since an earlier snapshot, as a share of one core. */
    public double share(String part, CpuTimeSnapshot before) {
        double used = byPart.getOrDefault(part, Double.NaN) - before.byPart.getOrDefault(part, Double.NaN);
        return used / ((atNanos - before.atNanos) / 1e9);
    }

    /** Returns the names of the processes that have ended since an earlier snapshot. */
    public List<String> ended(CpuTimeSnapshot before) {
        List<String> ended = new ArrayList<>(before.byPart.keySet());
        ended.removeAll(byPart.keySet());
        return ended;
    }

    /**
     * Returns the CPU seconds used since an earlier snapshot, by process category. Each value is divided by
     * {@code divisor} and rounded to milliseconds.
     */
    public Map<String, Object> since(CpuTimeSnapshot before, double divisor) {
        Map<String, Object> all = new LinkedHashMap<>();
        since(before).forEach((owner, s) -> all.put(owner.name(), Math.round(s / divisor * 1e3) / 1e3));
        return all;
    }

    /** Returns the seconds that have elapsed since an earlier snapshot. */
    public double secondsSince(CpuTimeSnapshot before) {
        return (atNanos - before.atNanos) / 1e9;
    }
}
