package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How an application wants clusters to be ranked: the weights of criteria such as cost and energy, and limits on
 * cluster metrics. This is unrelated to the QoS classes of pods.
 *
 * @param weights at least 0 each, sum above 0; normalised to sum 1 when the application is accepted; an objective that
 *     is absent weighs 0
 * @param algorithm the ranking method
 * @param constraints required or preferred limits for a cluster
 * @param whenUnknown how a missing or stale value is treated
 * @param moreIsBetter the weighted custom metrics for which higher values are better; for all other custom metrics,
 *     lower values are better
 */
public record QosSpec(
        Map<Objective, Double> weights,
        RankingAlgorithm algorithm,
        List<Constraint> constraints,
        UnknownValuePolicy whenUnknown,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> moreIsBetter) {
    public QosSpec {
        weights = Collections.unmodifiableMap(new TreeMap<>(weights));
        constraints = constraints == null ? List.of() : List.copyOf(constraints);
        whenUnknown = whenUnknown == null ? UnknownValuePolicy.Penalize : whenUnknown;
        moreIsBetter = moreIsBetter == null ? List.of() : List.copyOf(moreIsBetter);
    }

    public double weight(Objective objective) {
        return weights.getOrDefault(objective, 0.0);
    }
}
