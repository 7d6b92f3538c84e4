package io.qonnect.client.analysis.whatif;

import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.cluster.ClusterProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clusters' values in each hour of the last whole days, up to the week that is kept. Declared values count as they are now. Immutable. */
public final class PastDays {
    static final PastDays NONE = new PastDays(0, Map.of());

    private static final long HOUR = 3600;

    private final int days;

    /** The hourly values by cluster and metric; NaN = not known. */
    private final Map<String, Map<String, double[]>> values;

    private PastDays(int days, Map<String, Map<String, double[]>> values) {
        this.days = days;
        this.values = values;
    }

    public static PastDays of(DryRunInput state, ValueHistory history, Instant now) {
        Map<String, Map<String, NavigableMap<Long, Double>>> series = new HashMap<>();
        state.clusters().values().stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.profile()))
                .forEach(profile -> profile.facts().forEach((metric, fact) -> {
                    if (fact.course() != null) {
                        series.computeIfAbsent(profile.cluster(), none -> new HashMap<>())
                                .put(metric, history.values().of(profile, metric));
                    }
                }));
        long end = now.getEpochSecond() / HOUR * HOUR;
        long firstValue = series.values().stream()
                .flatMap(metrics -> metrics.values().stream())
                .mapToLong(past -> past.isEmpty() ? end : past.firstKey())
                .min()
                .orElse(0);
        Duration known = Duration.ofSeconds(
                end + HOUR - Math.max(firstValue, history.since().getEpochSecond()));
        int days = (int) Math.min(known.toDays(), ClusterMetricHistory.KEPT.toDays());
        Map<String, Map<String, double[]>> values = new HashMap<>();
        series.forEach((cluster, metrics) -> values.put(
                cluster,
                metrics.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, past -> hourly(past.getValue(), end, days)))));
        return days < 1 ? NONE : new PastDays(days, values);
    }

    /** Samples a series. The hours before its first value get the mean of the others. */
    private static double[] hourly(NavigableMap<Long, Double> past, long end, int days) {
        double[] hours = IntStream.range(0, 24 * days)
                .mapToObj(ago -> past.floorEntry(end - ago * HOUR))
                .mapToDouble(point -> point == null ? Double.NaN : point.getValue())
                .toArray();
        double mean = mean(hours);
        return Arrays.stream(hours)
                .map(value -> Double.isNaN(value) ? mean : value)
                .toArray();
    }

    private static double mean(double[] hours) {
        return Arrays.stream(hours).filter(Double::isFinite).average().orElse(Double.NaN);
    }

    /** Returns the number of days; 0 = less than one is known, and the present values count. */
    public int days() {
        return days;
    }

    /** Whether any value comes from readings of these days. */
    boolean vary() {
        return !values.isEmpty();
    }

    /** Returns a state in which each value is its mean. */
    public DryRunSnapshot averaged(DryRunSnapshot state) {
        Map<String, ClusterRecords> clusters = new HashMap<>(state.situation().clusters());
        clusters.replaceAll((name, cluster) -> cluster.profile() == null || !values.containsKey(name)
                ? cluster
                : cluster.withValues(with(cluster.profile(), PastDays::mean)));
        return new DryRunSnapshot(state.situation().withClusters(clusters), state.tenants(), state.complete());
    }

    /** Returns some clusters as they were in each hour. */
    Stream<List<ClusterProfile>> hours(List<ClusterProfile> clusters) {
        return IntStream.range(0, 24 * days)
                .mapToObj(hour -> clusters.stream()
                        .map(cluster -> with(cluster, hours -> hours[hour]))
                        .toList());
    }

    private ClusterProfile with(ClusterProfile cluster, ToDoubleFunction<double[]> pick) {
        return cluster.withEachFacts(facts -> values.getOrDefault(cluster.cluster(), Map.of())
                .forEach((metric, hours) -> {
                    double value = pick.applyAsDouble(hours);
                    // a node pool may have a value of its own, of which no past is recorded
                    facts.computeIfPresent(
                            metric,
                            (same, fact) -> Double.isFinite(value)
                                            && Objects.equals(
                                                    fact.value(),
                                                    cluster.fact(metric).value())
                                    ? fact.constant(value)
                                    : fact);
                }));
    }
}
