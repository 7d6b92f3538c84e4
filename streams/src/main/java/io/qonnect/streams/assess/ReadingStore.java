package io.qonnect.streams.assess;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.Sha256;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.NodePoolMemory;
import io.qonnect.qos.reading.ReadingSeries;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Holds the time series of cluster metrics, such as electricity prices, that arrive in the topic {@code readings}.
 * Changed series are written to the state store every few seconds, together with the offset from which to resume after
 * a restart.
 *
 * <p>The state keys contain no slash. Earlier releases ignore such keys, so they can still read the store after a
 * downgrade.
 */
final class ReadingStore {

    private static final String PREFIX = "readings:";

    /** Earlier releases would take a series for some nodes for one of the whole cluster, so such a series has a key that they ignore. */
    private static final String NODES_PREFIX = "node-readings:";

    private static final String OFFSET = PREFIX + "offset";
    private static final Duration STORE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration REFUSAL_INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_REFUSALS = 20;
    private static final int MAX_SERIES = 10_000;

    /**
     * Upper limit for the number of metrics, because every metric enlarges the profiles of the clusters that have it.
     */
    private static final int MAX_METRICS = 32;

    private final NavigableMap<String, ReadingSeries> series = new TreeMap<>();
    private final Map<String, Instant> nextChanges = new HashMap<>();
    private final Map<String, Integer> seriesByMetric = new HashMap<>();
    private final Set<String> dirtyKeys = new TreeSet<>();
    private final Set<ReadingSubject> changed = new HashSet<>();
    private final Map<String, Instant> refusedAt = new HashMap<>();
    private long nextOffset;
    private long storedOffset;
    private Instant storedAt = Instant.EPOCH;
    private Instant droppedAt = Instant.EPOCH;

    /** Whether a key of the state store belongs to this class. */
    static boolean owns(String key) {
        return key.startsWith(PREFIX) || key.startsWith(NODES_PREFIX);
    }

    void restore(String key, byte[] value) throws UnreadableRecordException {
        if (key.equals(OFFSET)) {
            nextOffset = Json.read(value, Long.class);
            storedOffset = nextOffset;
        } else {
            put(key, new ReadingSeries(Json.read(value, ReadingSeries.StoredSeries.class)));
            nextChanges.put(key, Instant.EPOCH);
        }
    }

    long nextOffset() {
        return nextOffset;
    }

    /**
     * Adds a record of the topic {@code readings} to its time series. The result is empty, except that a refused record
     * may yield a warning event.
     *
     * @param isMember whether a cluster name is registered; values for other clusters are refused
     * @param ofComponent receives the records that measure an application's component instead of a cluster; these are
     *     not stored here
     */
    List<StreamEffect> add(
            ReadingValidator.CheckedReading record, Predicate<String> isMember, Consumer<Reading> ofComponent) {
        nextOffset = record.offset() + 1;
        Reading reading = record.reading();
        if (reading == null) {
            return refusal(record, Objects.requireNonNull(record.refusal()));
        }
        String cluster = reading.subject().cluster();
        if (cluster != null && !isMember.test(cluster) && !reading.isWithdrawal()) {
            return refusal(
                    record, "no cluster " + cluster + " has joined. Correct the name, or join the cluster first.");
        }
        if (reading.subject().component() != null) {
            ofComponent.accept(reading);
            return List.of();
        }
        if (reading.isWithdrawal()) {
            withdraw(reading);
            return List.of();
        }
        String key = keyOfSeries(reading);
        ReadingSeries existing = series.get(key);
        if (existing == null
                && (series.size() >= MAX_SERIES
                        || (seriesByMetric.size() >= MAX_METRICS
                                && !seriesByMetric.containsKey(reading.metric())
                                && Metric.byId(reading.metric()).isEmpty()))) {
            return refusal(
                    record,
                    "at most " + MAX_METRICS + " metrics and " + MAX_SERIES
                            + " series are kept. Withdraw those that are not needed.");
        }
        if (existing == null || !existing.accepts(reading)) {
            existing = new ReadingSeries(reading);
            put(key, existing);
        }
        existing.add(reading, record.arrival());
        if (cluster != null && !reading.intervals().isEmpty()) {
            clearProblem(new ReadingSubject(null, Map.of(), null, null), reading);
        }
        if (reading.subject().nodes() != null && !reading.intervals().isEmpty()) {
            clearProblem(reading.subject().withAllNodes(), reading);
        }
        nextChanges.put(key, Instant.EPOCH);
        dirtyKeys.add(key);
        return List.of();
    }

    /** Returns the key of a reading's series. A source has one series for each pair of currencies that it has a rate for. */
    private String keyOfSeries(Reading reading) {
        String key = key(reading.subject(), reading);
        ReadingSeries first = series.get(key);
        if (first == null
                || first.isEmpty()
                || reading.intervals().isEmpty()
                || !FactConverter.isRate(reading.metric())) {
            return key;
        }
        String pair = FactConverter.currencyPair(reading.unit());
        return pair.equals(FactConverter.currencyPair(first.unit())) ? key : key + ":" + pair;
    }

    private void withdraw(Reading reading) {
        String key = key(reading.subject(), reading);
        List.copyOf(series.subMap(key, key + Character.MAX_VALUE).keySet()).forEach(this::remove);
    }

    private static String key(ReadingSubject subject, Reading reading) {
        return (subject.nodes() == null ? PREFIX : NODES_PREFIX)
                + Sha256.hex(Json.bytes(List.of(subject, reading.metric(), reading.source())))
                        .substring(0, 32);
    }

    /** Clears the error that a source reported for a wider subject, now that the source has delivered a value. A source that fails before its first value does not know yet which clusters and nodes it measures, and therefore reports the error for all of them. */
    private void clearProblem(ReadingSubject wider, Reading reading) {
        String key = key(wider, reading);
        ReadingSeries ofAll = series.get(key);
        if (ofAll != null && ofAll.isEmpty()) {
            remove(key);
        }
    }

    private void put(String key, ReadingSeries one) {
        if (series.put(key, one) == null) {
            seriesByMetric.merge(one.metric(), 1, Integer::sum);
        }
    }

    private void remove(String key) {
        ReadingSeries gone = series.remove(key);
        if (gone != null) {
            seriesByMetric.computeIfPresent(gone.metric(), (metric, count) -> count == 1 ? null : count - 1);
            nextChanges.remove(key);
            dirtyKeys.add(key);
            changed.add(gone.subject());
        }
    }

    /** Removes the time series that refer to a cluster by name. Called when the cluster is unregistered. */
    void forget(String cluster) {
        series.entrySet().stream()
                .filter(one -> cluster.equals(one.getValue().subject().cluster()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
    }

    /** Reports each kind of refusal at most once a minute, so that a broken producer does not flood the events. */
    private List<StreamEffect> refusal(ReadingValidator.CheckedReading record, String why) {
        refusedAt.values().removeIf(at -> at.plus(REFUSAL_INTERVAL).isBefore(record.arrival()));
        if (refusedAt.size() >= MAX_REFUSALS
                || refusedAt.putIfAbsent(record.source() + why.replaceAll("\"[^\"]*\"|[0-9]", ""), record.arrival())
                        != null) {
            return List.of();
        }
        String sourceSuffix = record.source().isEmpty() ? "" : " of source " + record.source();
        return List.of(StreamEffect.EmitEvent.of(
                Severity.Warning,
                EventReasons.READING_REFUSED,
                null,
                null,
                "The reading" + sourceSuffix + " at offset " + record.offset() + " of " + Topics.READINGS
                        + " is refused: " + why));
    }

    /** Returns the measured subjects, such as clusters, whose metric values may have changed since the last call. */
    Set<ReadingSubject> takeChanged(Instant now) {
        nextChanges.replaceAll((key, due) -> {
            if (due.isAfter(now)) {
                return due;
            }
            ReadingSeries one = Objects.requireNonNull(series.get(key));
            changed.add(one.subject());
            return one.nextChange(now);
        });
        Set<ReadingSubject> subjects = Set.copyOf(changed);
        changed.clear();
        return subjects;
    }

    /** Returns the effects that store the changed series; none if the store interval has not elapsed. */
    List<StreamEffect> store(Instant now) {
        if ((dirtyKeys.isEmpty() && storedOffset == nextOffset)
                || Duration.between(storedAt, now).abs().compareTo(STORE_INTERVAL) < 0) {
            return List.of();
        }
        List<StreamEffect> effects = new ArrayList<>();
        dirtyKeys.forEach(key -> effects.add(new StreamEffect.StoreValue(
                key,
                Optional.ofNullable(series.get(key)).map(ReadingSeries::stored).orElse(null))));
        effects.add(new StreamEffect.StoreValue(OFFSET, nextOffset));
        dirtyKeys.clear();
        storedOffset = nextOffset;
        storedAt = now;
        return effects;
    }

    Collection<ReadingSeries> all() {
        return series.values();
    }

    /** Returns the series that hold for all nodes of their clusters. */
    Collection<ReadingSeries> ofClusters() {
        return series.tailMap(PREFIX).values();
    }

    /** Returns the series that hold for some nodes only. */
    Collection<ReadingSeries> ofNodes() {
        return series.headMap(PREFIX).values();
    }

    /** Removes the series of nodes that are long gone, since an autoscaler may go through hundreds of instance types. Looks at most once an hour.
     *
     * @param hasNodes whether some cluster has nodes for which a subject holds
     */
    void dropAbandoned(Predicate<ReadingSubject> hasNodes, Instant now) {
        if (Duration.between(droppedAt, now).abs().toHours() == 0) {
            return;
        }
        droppedAt = now;
        Instant limit = now.minus(NodePoolMemory.REMEMBERED_FOR);
        series.headMap(PREFIX).entrySet().stream()
                .filter(one -> {
                    ValueTrend trend = one.getValue().fact(now).course();
                    return trend != null
                            && trend.until().isBefore(limit)
                            && !hasNodes.test(one.getValue().subject());
                })
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
    }
}
