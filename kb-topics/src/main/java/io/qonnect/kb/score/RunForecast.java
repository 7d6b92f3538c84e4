package io.qonnect.kb.score;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The expected values of the clusters that may run a component with a deadline. The lead chooses the start, because only the lead knows the room of each hour.
 *
 * @param starts the starts of the periods, in order. The last period has no end
 * @param clusters in the order of their scores
 */
public record RunForecast(List<Instant> starts, List<Measure> measures, List<Cluster> clusters) {

    /**
     * A weighted objective.
     *
     * @param weight negative if more is better
     * @param size the typical magnitude of the values, which makes objectives comparable
     * @param negligible the magnitude below which values are practically zero
     */
    public record Measure(Objective objective, String unit, double weight, double size, double negligible) {}

    /**
     * The forecast for one cluster.
     *
     * @param values for each measure, the value in each period
     * @param perHour the mean hourly use of a run that starts with the first period
     */
    public record Cluster(String name, List<List<Double>> values, EstimatedConsumption perHour) {}

    /** Returns the mean of each measure during a run. */
    public Map<Objective, Double> means(Cluster cluster, Instant start, Duration takes) {
        Map<Objective, Double> means = new TreeMap<>();
        for (int i = 0; i < measures.size(); i++) {
            means.put(measures.get(i).objective(), mean(starts, cluster.values().get(i), start, takes));
        }
        return means;
    }

    /** Returns the mean of periods' values during a run. */
    public static double mean(List<Instant> starts, List<Double> values, Instant start, Duration takes) {
        int found = Collections.binarySearch(starts, start);
        long from = start.toEpochMilli();
        long end = from + takes.toMillis();
        double sum = 0;
        for (int period = found >= 0 ? found : Math.max(0, -found - 2); from < end; period++) {
            long until = period + 1 < starts.size()
                    ? Math.min(end, starts.get(period + 1).toEpochMilli())
                    : end;
            sum += values.get(period) * (double) (until - from);
            from = until;
        }
        return sum / (double) takes.toMillis();
    }
}
