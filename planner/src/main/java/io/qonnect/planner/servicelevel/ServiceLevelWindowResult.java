package io.qonnect.planner.servicelevel;

import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.planner.servicelevel.ReadingWindow.Verdict;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How a component's measurements in the last time window compare with the limits of its {@link ServiceLevel}.
 *
 * @param results results by metric; a metric without a current measurement has no entry
 */
public record ServiceLevelWindowResult(Map<String, Result> results) {
    /** A value counts as clearly better than another if it is at most this fraction of the other. */
    private static final double IMPROVEMENT_RATIO = 0.8;

    /** The result of one metric. */
    public record Result(Verdict verdict, double median) {}

    /** Returns the median of each metric that missed its limit for a whole window. */
    public Map<String, Double> missed() {
        Map<String, Double> missed = medians();
        results.forEach((metric, result) -> {
            if (result.verdict() != Verdict.Missed) {
                missed.remove(metric);
            }
        });
        return missed;
    }

    /** Returns the median of each metric. */
    public Map<String, Double> medians() {
        Map<String, Double> medians = new TreeMap<>();
        results.forEach((metric, result) -> medians.put(metric, result.median()));
        return medians;
    }

    /** Whether the readings of at least one of the metrics span a whole window. */
    public boolean covers(Set<String> metrics) {
        return metrics.stream().anyMatch(metric -> verdict(metric) != Verdict.Incomplete);
    }

    /**
     * Whether at least one of the metrics met its limit for a whole window, and no metric is known to exceed its limit.
     */
    public boolean meets(ServiceLevel level, Set<String> metrics) {
        return metrics.stream().anyMatch(metric -> verdict(metric) == Verdict.Met)
                && results.keySet().stream()
                        .allMatch(metric -> isWithinLimit(level, metric) && verdict(metric) != Verdict.Mixed);
    }

    /**
     * Whether the component does better than in an earlier window in which it exceeded limits. All of these must hold:
     *
     * <ul>
     *   <li>Some metric that exceeded its limit now meets it, or has fallen by at least 20 %.
     *   <li>No other metric has begun to exceed its limit.
     *   <li>No metric that still exceeds its limit has risen by 25 % or more.
     * </ul>
     *
     * @param missed the medians of the metrics that exceeded their limits in the earlier window
     */
    public boolean improvesOn(ServiceLevel level, Map<String, Double> missed) {
        boolean better = false;
        for (Map.Entry<String, Double> now : medians().entrySet()) {
            Double before = missed.get(now.getKey());
            boolean keeps = isWithinLimit(level, now.getKey());
            if (!keeps && (before == null || before <= IMPROVEMENT_RATIO * now.getValue())) {
                return false;
            }
            better |= before != null && (keeps || now.getValue() <= IMPROVEMENT_RATIO * before);
        }
        return better;
    }

    private boolean isWithinLimit(ServiceLevel level, String metric) {
        Result result = results.get(metric);
        return result == null || result.median() <= level.limits().getOrDefault(metric, Double.MAX_VALUE);
    }

    private Verdict verdict(String metric) {
        Result result = results.get(metric);
        return result == null ? Verdict.Incomplete : result.verdict();
    }
}
