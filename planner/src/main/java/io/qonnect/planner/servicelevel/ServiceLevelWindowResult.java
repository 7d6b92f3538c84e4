package io.qonnect.planner.servicelevel;

import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.planner.servicelevel.ReadingWindow.Verdict;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The service level that a copy delivered in the last window.
 *
 * @param results results by metric; a metric whose source is silent has no entry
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
     * Whether this window is an improvement on an earlier window with missed limits. At least one missed metric must
     * now meet its limit or be clearly better. No metric may newly exceed its limit, or exceed its limit by clearly
     * more than before.
     *
     * @param missed the medians of the metrics that were missed in the earlier window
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
