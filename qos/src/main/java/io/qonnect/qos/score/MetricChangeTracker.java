package io.qonnect.qos.score;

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
 * Tracks which metrics of each cluster have changed their value. A component moves between clusters with equal total
 * scores only after such a change. Earlier releases broke ties differently, so an upgrade alone would otherwise move
 * components.
 *
 * <p>A task that starts with an empty state store in an existing installation reads all earlier values from the topics.
 * These replayed values do not count as changes.
 */
final class MetricChangeTracker {
    /**
     * How long changes of metrics are ignored after a start with an empty state store, if {@link #revealsReplay} finds
     * that old records are being read.
     */
    private static final Duration REPLAY = Duration.ofMinutes(10);

    /**
     * Allowance for clock skew between the lead and this process. A decision counts as replayed only if its timestamp
     * precedes this task's start by more than this time.
     */
    private static final Duration SKEW = Duration.ofMinutes(1);

    private final Map<String, Set<String>> changed = new HashMap<>();
    private @Nullable Instant startWithoutState;
    private Instant replayEnd = Instant.MIN;

    void restore(String cluster, Set<String> metrics) {
        changed.put(cluster, new TreeSet<>(metrics));
    }

    /**
     * Records when the task started with an empty state store, for {@link #revealsReplay}. Only the first call counts.
     */
    void markStartWithoutState(Instant now) {
        if (startWithoutState == null) {
            startWithoutState = now;
        }
    }

    /**
     * Checks whether the task is replaying old records: it started with an empty state store, and now reads a decision
     * that was made before that start. If so, discards the tracked changes, because they came from old records too.
     *
     * @param decidedAt when the lead made the decision that was just read
     * @return true only for the call that first detects the replay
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
