package io.qonnect.testbed.traffic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Records the times in which this process did not run, so that a client can tell its own delays from those of a server. */
public final class StallMeter implements AutoCloseable {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long SHORTEST_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final Path THREAD_STATISTICS = Path.of("/proc/thread-self/schedstat");

    private record Stall(long from, long to) {
        long overlap(long otherFrom, long otherTo) {
            return Math.max(0, Math.min(to - otherFrom, otherTo - otherFrom) - Math.max(from - otherFrom, 0));
        }
    }

    private final List<Stall> stalls = new ArrayList<>();
    private long lastTick = System.nanoTime();
    private volatile boolean closed;

    private StallMeter() {}

    public static StallMeter start() {
        StallMeter meter = new StallMeter();
        Thread thread = new Thread(meter::run, "stall-meter");
        thread.setDaemon(true);
        thread.start();
        return meter;
    }

    private void run() {
        while (!closed) {
            LockSupport.parkNanos(TICK_NANOS);
            tick();
        }
    }

    private synchronized void tick() {
        long now = System.nanoTime();
        if (!closed && now - lastTick >= SHORTEST_STALL_NANOS) {
            stalls.add(new Stall(lastTick, now));
        }
        lastTick = now;
    }

    /** Returns for how long the process stalled between two values of {@link System#nanoTime()}. Stalls under 100 ms do not count. */
    public synchronized Duration between(long from, long to) {
        // after a stall, the caller may run before the meter's thread does
        tick();
        return Duration.ofNanos(
                stalls.stream().mapToLong(stall -> stall.overlap(from, to)).sum());
    }

    /** Returns the nanoseconds for which the calling thread has waited for a processor so far; 0 if the system does not tell. */
    static long threadWaitNanos() {
        try {
            return Long.parseLong(Files.readString(THREAD_STATISTICS).split(" ", 3)[1]);
        } catch (IOException notLinux) {
            return 0;
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
