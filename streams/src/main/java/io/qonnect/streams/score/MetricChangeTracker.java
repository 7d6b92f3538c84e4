package io.qonnect.streams.score;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks, by cluster, the metrics whose value has changed while this software version was running. A component moves
 * between clusters with equal scores only after such a change.
 *
 * <p>A Streams instance that starts without state in a running federation replays all earlier values from the topics.
 * Replayed values do not count as changes.
 */
final class MetricChangeTracker {

    /** For this time after a start without stored state, a new value may come from the replay of old records. */
    private static final Duration REPLAY = Duration.ofMinutes(10);

    /** How far a leader's clock may be behind the clock of this process. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    private final Map<String, Set<String>> changed = new HashMap<>();
    private @Nullable Instant startWithoutState;
    private Instant replayEnd = Instant.MIN;

    void restore(String cluster, @Nullable Set<String> metrics) {
        changed.put(cluster, new TreeSet<>(metrics == null ? Set.of() : metrics));
    }

    /** Notes that the task has no stored cluster profile at its start. */
    void startsWithoutState(Instant now) {
        if (startWithoutState == null) {
            startWithoutState = now;
        }
    }

    /**
     * Detects from the time of a decision that old records are being replayed. This is so if the task started without
     * state and the decision is older than that start. The method then discards all changes tracked so far and returns
     * true.
     */
    boolean revealsReplay(Instant decidedAt) {
        Instant start = startWithoutState;
        if (start == null || !replayEnd.equals(Instant.MIN) || !decidedAt.isBefore(start.minus(SKEW))) {
            return false;
        }
        replayEnd = start.plus(REPLAY);
        changed.clear();
        return true;
    }

    void add(String cluster, List<String> metrics, Instant now) {
        if (!now.isBefore(replayEnd)) {
            changed.computeIfAbsent(cluster, none -> new TreeSet<>()).addAll(metrics);
        }
    }

    void forget(String cluster) {
        changed.remove(cluster);
    }

    Set<String> of(String cluster) {
        return new TreeSet<>(changed.getOrDefault(cluster, Set.of()));
    }

    Map<String, Set<String>> all() {
        return Collections.unmodifiableMap(changed);
    }
}
