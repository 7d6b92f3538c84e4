package io.qonnect.testbed.traffic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Records the times in which a process or a thread did not run, so that a client can tell its own delays from those of a server. */
public final class StallMeter implements AutoCloseable {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long SHORTEST_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final Path THREAD_STATISTICS = Path.of("/proc/thread-self/schedstat");
    private static final ScheduledExecutorService PROCESS = Executors.newSingleThreadScheduledExecutor(ticker -> {
        Thread thread = new Thread(ticker, "stall-meter");
        thread.setDaemon(true);
        return thread;
    });

    private record Stall(long from, long to) {
        long overlap(long otherFrom, long otherTo) {
            return Math.max(0, Math.min(to - otherFrom, otherTo - otherFrom) - Math.max(from - otherFrom, 0));
        }
    }

    private final List<Stall> stalls = new ArrayList<>();
    private final ScheduledFuture<?> ticks;
    private long lastTick = System.nanoTime();
    private boolean closed;

    private StallMeter(ScheduledExecutorService executor) {
        ticks = executor.scheduleWithFixedDelay(this::tick, TICK_NANOS, TICK_NANOS, TimeUnit.NANOSECONDS);
    }

    /** Starts a meter for this process as a whole. */
    public static StallMeter start() {
        return new StallMeter(PROCESS);
    }

    /** Starts a meter for the one thread of an event loop, which may fall behind while the rest of the process runs. */
    public static StallMeter of(ScheduledExecutorService eventLoop) {
        return new StallMeter(eventLoop);
    }

    private synchronized void tick() {
        long now = System.nanoTime();
        ongoing(now).ifPresent(stalls::add);
        lastTick = now;
    }

    private Optional<Stall> ongoing(long now) {
        return !closed && now - lastTick >= SHORTEST_STALL_NANOS
                ? Optional.of(new Stall(lastTick, now))
                : Optional.empty();
    }

    /** Returns the length of the stalls between two values of {@link System#nanoTime()}. Stalls under 100 ms do not count. */
    public synchronized Duration between(long from, long to) {
        // after a stall, the caller may run before the next tick does
        return Duration.ofNanos(Stream.concat(stalls.stream(), ongoing(System.nanoTime()).stream())
                .mapToLong(stall -> stall.overlap(from, to))
                .sum());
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
    public synchronized void close() {
        closed = true;
        ticks.cancel(false);
    }
}
