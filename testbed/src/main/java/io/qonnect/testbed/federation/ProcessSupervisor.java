package io.qonnect.testbed.federation;

import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Restarts processes of the federation that die. The delay grows with each death of a process: 0, 1, 2, 4 ... 30 s. The
 * delay is reset after the process has run for a minute. Each restart runs in its own thread, because one process may
 * become ready only after another has restarted; for example, a lead waits for the broker.
 */
public final class ProcessSupervisor {
    private static final long CHECK_INTERVAL_MILLIS = 250;
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final Duration STABLE_TIME = Duration.ofMinutes(1);

    private final Map<String, ManagedProcess> parts;
    private final ProgressListener progress;
    private final Runnable restarted;
    private final Map<String, RestartState> restartStates = new HashMap<>();
    private final Set<String> starting = ConcurrentHashMap.newKeySet();

    /**
     * Restart state of a process that died.
     *
     * @param deaths number of deaths since the process last ran for a minute
     * @param waits true if a restart is scheduled for {@code atNanos}; false if the process was restarted at
     *     {@code atNanos}
     */
    private record RestartState(int deaths, boolean waits, long atNanos) {}

    /**
     * Creates a supervisor for the given processes.
     *
     * @param progress receives every death and restart, from several threads
     * @param restarted called after every restart, which changes the process id; from several threads
     */
    public ProcessSupervisor(Map<String, ManagedProcess> parts, ProgressListener progress, Runnable restarted) {
        this.parts = Collections.unmodifiableMap(new LinkedHashMap<>(parts));
        this.progress = progress;
        this.restarted = restarted;
    }

    /** Restarts dead processes until the latch opens, then waits for restarts under way. */
    public void keepUntil(CountDownLatch stop) throws InterruptedException {
        ExecutorService starts = Executors.newCachedThreadPool();
        try {
            while (!stop.await(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                for (ManagedProcess part : parts.values()) {
                    if (!starting.contains(part.name()) && !part.alive()) {
                        restartIfDue(part, System.nanoTime(), starts);
                    }
                }
            }
        } finally {
            starts.shutdownNow();
            while (!starts.awaitTermination(1, TimeUnit.SECONDS)) {
                progress.step("waiting for " + String.join(", ", starting) + " to start before it is ended");
            }
        }
    }

    /** Restarts a dead process if its waiting time is over. The process must not be restarting already. */
    void restartIfDue(ManagedProcess part, long nowNanos, Executor starts) {
        RestartState state = restartStates.get(part.name());
        if (state == null || !state.waits()) {
            state = recordDeath(part, state, nowNanos);
        }
        if (nowNanos - state.atNanos() >= 0) {
            restartStates.put(part.name(), new RestartState(state.deaths(), false, nowNanos));
            starting.add(part.name());
            starts.execute(() -> restart(part));
        }
    }

    private RestartState recordDeath(ManagedProcess part, @Nullable RestartState before, long nowNanos) {
        boolean crashLooping = before != null && nowNanos - before.atNanos() <= STABLE_TIME.toNanos();
        int deaths = before != null && crashLooping ? before.deaths() + 1 : 1;
        Duration wait = waitBefore(deaths);
        progress.step(part.name() + " died" + (wait.isZero() ? "" : "; it starts again in " + wait.toSeconds() + " s"));
        RestartState now = new RestartState(deaths, true, nowNanos + wait.toNanos());
        restartStates.put(part.name(), now);
        return now;
    }

    private static Duration waitBefore(int deaths) {
        if (deaths <= 1) {
            return Duration.ZERO;
        }
        Duration doubled = Duration.ofSeconds(1L << Math.min(deaths - 2, 5));
        return doubled.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : doubled;
    }

    private void restart(ManagedProcess part) {
        try {
            part.restart();
            progress.step(part.name() + " runs again as process " + part.pid());
        } catch (TestbedException failed) {
            progress.step(part.name() + " could not be started: " + failed.getMessage());
        } finally {
            starting.remove(part.name());
        }
        restarted.run();
    }
}
