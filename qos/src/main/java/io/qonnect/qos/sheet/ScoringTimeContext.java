package io.qonnect.qos.sheet;

import io.qonnect.kb.data.TransferForecast;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The time at which an application is scored, and the history that is needed to evaluate moves.
 *
 * @param moveTimes how long each component ran in two clusters during its last planned move, by component name
 * @param changed the ids of the metrics whose value has changed, by cluster. A component moves between clusters with
 *     equal total scores only after such a change. Earlier releases broke ties by cluster name, so an upgrade alone
 *     would otherwise move components
 * @param dataMoves what a move of its data would take, by component name
 */
public record ScoringTimeContext(
        Instant now,
        Map<String, Duration> moveTimes,
        Map<String, Set<String>> changed,
        Map<String, TransferForecast> dataMoves) {

    /** Duration that is assumed for the first move of a component. */
    private static final Duration FIRST_MOVE = Duration.ofMinutes(1);

    public static ScoringTimeContext at(Instant now) {
        return new ScoringTimeContext(now, Map.of(), Map.of(), Map.of());
    }

    Duration moveTime(String component) {
        return moveTimes.getOrDefault(component, FIRST_MOVE);
    }

    boolean hasChanged(String cluster, List<String> metrics) {
        return !Collections.disjoint(changed.getOrDefault(cluster, Set.of()), metrics);
    }
}
