package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.real.DatabasePodWatcher.Run;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/**
 * A client that writes to whichever pod of a database is ready, and records every acknowledged write. Before it writes
 * to a container, it checks that the container has all earlier writes.
 */
final class RecordingClient implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Write(long id, long acknowledgedNanos) {}

    private final Database database;
    private final DatabasePodWatcher pods;
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Queue<String> losses = new ConcurrentLinkedQueue<>();
    private final Set<String> checkedContainers = ConcurrentHashMap.newKeySet();
    private final Thread thread = new Thread(this::run, "recording-client");
    private volatile String lastError = "none";
    private volatile boolean closed;
    private long nextId = 1;

    RecordingClient(Database database, DatabasePodWatcher pods) {
        this.database = database;
        this.pods = pods;
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!closed) {
            pods.ready().ifPresent(this::writeUntilFailure);
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private void writeUntilFailure(Run run) {
        long interval = TimeUnit.SECONDS.toNanos(1) / database.writesPerSecond();
        try (Database.Writer writer = database.connect(run.address())) {
            check(run);
            long due = System.nanoTime();
            while (!closed && pods.ready().filter(run::equals).isPresent()) {
                long id = nextId++;
                writer.write(id);
                writes.add(new Write(id, System.nanoTime()));
                due += interval;
                LockSupport.parkNanos(due - System.nanoTime());
            }
        } catch (IOException failed) {
            lastError = failed.toString();
        }
    }

    private void check(Run run) throws IOException {
        List<Long> missing = new ArrayList<>(writes.stream().map(Write::id).toList());
        missing.removeAll(database.rows(run.address()));
        if (!missing.isEmpty()) {
            losses.add(run + " lacks " + missing.size() + " writes, beginning with " + missing.get(0));
        }
        checkedContainers.add(run.container());
    }

    /** Waits until a further write is acknowledged, and returns how long that took. */
    Duration awaitWrite() {
        long begun = System.nanoTime();
        int before = count();
        Awaitility.await()
                .atMost(RealFederation.PATIENCE)
                .untilAsserted(() -> assertThat(count())
                        .as("acknowledged writes; the last error is %s", lastError)
                        .isGreaterThan(before));
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Returns the number of acknowledged writes. */
    int count() {
        return writes.size();
    }

    /** Returns the longest time between two acknowledgements, of which the second came after a {@link System#nanoTime}. */
    Duration longestPauseSince(long nanos) {
        return Duration.ofNanos(
                pausesSince(nanos).stream().mapToLong(Pause::nanos).max().orElse(0));
    }

    /** Returns the time from a {@link System#nanoTime} until the end of the pause that was under way then. */
    Duration timeToServiceSince(long nanos) {
        return Duration.ofNanos(pausesSince(nanos).get(0).endNanos() - nanos);
    }

    private record Pause(long nanos, long endNanos) {}

    private List<Pause> pausesSince(long nanos) {
        List<Long> times = writes.stream().map(Write::acknowledgedNanos).toList();
        List<Pause> pauses = new ArrayList<>();
        for (int i = 1; i < times.size(); i++) {
            if (times.get(i) - nanos > 0) {
                pauses.add(new Pause(times.get(i) - times.get(i - 1), times.get(i)));
            }
        }
        return pauses;
    }

    /** Asserts that the serving container has every acknowledged write, and that each earlier one had them too. */
    void assertNothingLost() {
        Awaitility.await("the database lists its rows")
                .atMost(RealFederation.PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> check(pods.ready().orElseThrow(() -> new IOException("no pod is ready"))));
        assertThat(losses).isEmpty();
    }

    /** Returns the ids of the containers whose rows were compared with the acknowledged writes. */
    Set<String> checkedContainers() {
        return Set.copyOf(checkedContainers);
    }

    @Override
    public void close() {
        closed = true;
    }
}
