package io.qonnect.client.store.values;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The time series of cluster metrics, such as prices, over the last days. Recent values come from the
 * {@code cluster-profiles} topic. That topic is compacted, so earlier values are filled in from the raw data in the
 * {@code readings} topic. Not thread safe.
 */
public final class ClusterMetricHistory {
    /** How far the time series reach back. */
    public static final Duration KEPT = Duration.ofDays(7);

    /**
     * The maximum number of time series built from the {@code readings} topic. It bounds memory use, because producers
     * can write values for any cluster name, even one that does not exist.
     */
    private static final int MAX_SOURCES = 2_000;

    private final Map<Key, MetricTimeSeries> inForce = new HashMap<>();
    private final Map<SourceKey, MetricTimeSeries> readings = new HashMap<>();

    private record Key(String cluster, String metric) {}

    private record SourceKey(ReadingSubject subject, String metric, String source) {}

    /**
     * The time series of one metric. Each point is a pair of a Unix time in seconds and a value, which is valid until
     * the next point.
     *
     * @param past the past points, ending with the present value
     * @param outlook where the forecast comes from
     */
    public record MetricCurve(
            String metric,
            String unit,
            List<List<Number>> past,
            List<List<Number>> forecast,
            ValueTrend.Outlook outlook) {}

    /** Takes a record of the topic {@code readings}. One that cannot be parsed is skipped. */
    public void accept(TopicRecord record, Instant now) {
        Optional.ofNullable(record.value())
                .flatMap(value -> ReadingParser.read(value, Instant.ofEpochMilli(record.timestamp()))
                        .value())
                .ifPresent(reading -> accept(reading, now));
    }

    public void accept(ClusterProfile profile, Instant written, Instant now) {
        profile.facts().forEach((metric, fact) -> {
            Double value = fact.value();
            if (value != null && hasCurve(metric, fact)) {
                curve(inForce, new Key(profile.cluster(), metric), fact.unit()).add(written, value, now);
            }
        });
    }

    void accept(Reading reading, Instant now) {
        SourceKey key = new SourceKey(reading.subject(), reading.metric(), reading.source());
        boolean withinLimit = readings.size() < MAX_SOURCES || readings.containsKey(key);
        if (withinLimit && reading.subject().component() == null) {
            reading.intervals()
                    .forEach(interval ->
                            curve(readings, key, reading.unit()).add(interval.from(), interval.value(), now));
        }
    }

    /** Returns the time series for a key. An empty one is created if the key has none or the unit has changed. */
    private static <K> MetricTimeSeries curve(Map<K, MetricTimeSeries> curves, K key, String unit) {
        return curves.compute(
                key, (same, old) -> old != null && old.unit().equals(unit) ? old : new MetricTimeSeries(unit));
    }

    private static boolean hasCurve(String metric, Fact fact) {
        return fact.isReading()
                || Stream.of(Metric.COST, Metric.ENERGY_PRICE, Metric.CARBON, Metric.POWER)
                        .anyMatch(known -> known.id().equals(metric));
    }

    public void trim(Instant now) {
        Instant before = now.minus(KEPT);
        readings.values().removeIf(curve -> curve.points().lastKey() < before.getEpochSecond());
        Stream.concat(inForce.values().stream(), readings.values().stream()).forEach(curve -> curve.trim(before, now));
    }

    /**
     * Returns a cluster's past and forecast values of price, carbon and power, and of every other metric that comes
     * from the {@code readings} topic.
     */
    public List<MetricCurve> of(ClusterProfile profile, Instant now) {
        List<MetricCurve> curves = new ArrayList<>();
        profile.at(now).facts().forEach((metric, fact) -> {
            Double value = fact.value();
            if (value != null && hasCurve(metric, fact)) {
                NavigableMap<Long, Double> past = past(profile, metric, fact, now);
                past.put(now.getEpochSecond(), value);
                Optional<ValueTrend> trend = Optional.ofNullable(fact.course());
                Map<Long, Double> forecast = new TreeMap<>();
                trend.stream()
                        .flatMap(known -> known.steps().stream())
                        .filter(step -> step.from().isAfter(now))
                        .forEach(step -> forecast.put(step.from().getEpochSecond(), step.value()));
                curves.add(new MetricCurve(
                        metric,
                        fact.unit(),
                        pairs(past),
                        pairs(forecast),
                        trend.map(ValueTrend::outlook).orElse(ValueTrend.Outlook.None)));
            }
        });
        return curves;
    }

    /** Returns a copy of the values that a cluster had before now, in the unit of its present value. */
    public NavigableMap<Long, Double> past(ClusterProfile profile, String metric, Fact fact, Instant now) {
        NavigableMap<Long, Double> past = new TreeMap<>();
        Optional.ofNullable(inForce.get(new Key(profile.cluster(), metric)))
                .filter(curve -> curve.unit().equals(fact.unit()))
                .ifPresent(curve -> past.putAll(curve.points().headMap(now.getEpochSecond())));
        long first = past.isEmpty() ? now.getEpochSecond() : past.firstKey();
        readings.entrySet().stream()
                .filter(entry -> entry.getKey().metric().equals(metric)
                        && entry.getKey().source().equals(fact.source())
                        && entry.getKey().subject().matches(profile)
                        && entry.getValue().unit().equals(fact.unit()))
                .max(Comparator.comparingInt(entry -> entry.getKey().subject().specificity()))
                .ifPresent(entry -> past.putAll(entry.getValue().points().headMap(first)));
        return past;
    }

    private static List<List<Number>> pairs(Map<Long, Double> points) {
        return points.entrySet().stream()
                .map(point -> List.<Number>of(point.getKey(), point.getValue()))
                .toList();
    }
}
