package io.qonnect.qos.sheet;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The time at which an application is scored, and the history that scoring needs.
 *
 * @param moveTimes how long the component ran in two clusters during its last planned move, by component
 * @param changed the ids of the metrics whose value the Score stage has seen change, by cluster. When totals tie, a
 *     component moves only after such a change. This prevents moves after an upgrade from a version that broke ties by
 *     cluster name
 */
public record ScoringTimeContext(Instant now, Map<String, Duration> moveTimes, Map<String, Set<String>> changed) {

    /** Duration that is assumed for the first move of a component. */
    private static final Duration FIRST_MOVE = Duration.ofMinutes(1);

    public static ScoringTimeContext at(Instant now) {
        return new ScoringTimeContext(now, Map.of(), Map.of());
    }

    Duration moveTime(String component) {
        return moveTimes.getOrDefault(component, FIRST_MOVE);
    }

    boolean hasChanged(String cluster, List<String> metrics) {
        return !Collections.disjoint(changed.getOrDefault(cluster, Set.of()), metrics);
    }
}
