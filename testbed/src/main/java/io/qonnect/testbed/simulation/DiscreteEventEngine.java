package io.qonnect.testbed.simulation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs scheduled events on one thread, in the order of their simulated time. The clock jumps from one event to the
 * next. All random numbers are derived from one seed, so a run can be repeated exactly.
 */
public final class DiscreteEventEngine {
    public static final long MS = 1_000_000L;
    private static final long START = 1_000 * MS;

    private record Event(long at, long order, String name, Runnable body) {}

    private final PriorityQueue<Event> queue =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final Map<String, SplittableRandom> randoms = new TreeMap<>();
    private final ArrayDeque<String> trace = new ArrayDeque<>();
    private final long seed;
    private int traced;
    private long now = START;
    private long order;
    private long events;
    private long hash = 1;

    public DiscreteEventEngine(long seed) {
        this.seed = seed;
    }

    public long now() {
        return now;
    }

    /** Simulated time since the start, in ns. */
    public long elapsed() {
        return now - START;
    }

    public long events() {
        return events;
    }

    /**
     * Returns the random number generator for one purpose. Each purpose has its own generator, so that drawing an extra
     * number for one purpose does not change the numbers of the others.
     *
     * @param concern name of the purpose, such as {@code "compaction"}
     */
    public SplittableRandom random(String concern) {
        return randoms.computeIfAbsent(concern, c -> new SplittableRandom(seed * 0x9E3779B97F4A7C15L + c.hashCode()));
    }

    public boolean chance(String concern, double probability) {
        return random(concern).nextDouble() < probability;
    }

    /** Returns a random duration in ns between two bounds that are given in ms. */
    public long span(String concern, long fromMillis, long toMillis) {
        return random(concern).nextLong(fromMillis * MS, toMillis * MS + 1);
    }

    public void after(long nanos, String name, Runnable body) {
        queue.add(new Event(now + nanos, order++, name, body));
    }

    /** Mixes an event or a decision into the hash of the run. Two runs of the same seed must give the same hash. */
    public void recordEvent(String what) {
        hash = hash * 1_000_003 + what.hashCode();
        hash = hash * 31 + now;
    }

    public long hash() {
        return hash;
    }

    /** Enables the trace and sets how many of its last lines are kept. */
    public void keepTrace(int lines) {
        traced = lines;
    }

    /** Adds a line to the trace, if it is enabled. Does not affect the run. */
    public void trace(Supplier<String> what) {
        if (traced > 0) {
            if (trace.size() == traced) {
                trace.removeFirst();
            }
            trace.addLast(String.format(Locale.ROOT, "%12.6f s  %s", elapsed() / 1e9, what.get()));
        }
    }

    public List<String> trace() {
        return List.copyOf(trace);
    }

    public void runUntil(long end) {
        for (Event next = queue.peek(); next != null && next.at <= end; next = queue.peek()) {
            queue.poll();
            now = next.at;
            events++;
            recordEvent(next.name);
            next.body.run();
        }
        now = end;
    }
}
