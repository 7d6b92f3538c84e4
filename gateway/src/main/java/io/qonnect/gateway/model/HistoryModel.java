package io.qonnect.gateway.model;

import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.status.sources.ReceivedReading;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.store.usage.UsageHistoryAggregator;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.client.store.values.PastValues;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The usage history of a federation and the past metric values of its clusters. This data is kept apart from the
 * present state, so that reading weeks of records does not delay the console's first page. Thread safe.
 */
public final class HistoryModel {
    /** How long the history is kept, which equals the retention of its topic. */
    public static final Duration KEPT = Duration.ofDays(35);

    private final UsageHistoryAggregator history = new UsageHistoryAggregator();
    private final ClusterMetricHistory metricHistory = new ClusterMetricHistory();
    private final LatestReadings readings = new LatestReadings();
    private long historyOffset = -1;

    /** Whether this class needs the records of a topic. */
    public static boolean needsTopic(String topic) {
        return Set.of(Topics.HISTORY, Topics.READINGS, Topics.CLUSTER_PROFILES).contains(topic);
    }

    /**
     * Adds a record to the usage history or the metric history, depending on its topic. Tombstones and records that
     * cannot be parsed are skipped.
     */
    public synchronized void accept(TopicRecord record, Instant now) {
        byte[] value = record.value();
        Instant written = Instant.ofEpochMilli(record.timestamp());
        if (value == null) {
            return;
        }
        if (record.topic().equals(Topics.HISTORY)) {
            Json.tryRead(value, HistoryRecord.class).ifPresent(read -> history.accept(read, now));
            historyOffset = record.offset();
        } else if (record.topic().equals(Topics.READINGS)) {
            readings.accept(record);
            metricHistory.accept(record, now);
        } else if (record.partition() == 0) {
            Json.tryRead(value, ClusterProfile.class).ifPresent(profile -> metricHistory.accept(profile, written, now));
        }
    }

    public synchronized void trimExpired(Instant now) {
        history.trim(now.minus(KEPT), now);
        metricHistory.trim(now);
    }

    /**
     * Returns the offset of the last record read from the {@code history} topic, or -1. Callers use it in cache keys.
     */
    public synchronized long historyOffset() {
        return historyOffset;
    }

    /** Runs a query on the history. The result must hold no reference into the history, which changes afterwards. */
    public synchronized <T> T history(Function<UsageHistoryAggregator, T> query) {
        return query.apply(history);
    }

    public synchronized List<ClusterMetricHistory.MetricCurve> curves(ClusterProfile profile, Instant now) {
        return metricHistory.of(profile, now);
    }

    /** Returns the source of the values that clusters had before now. */
    public PastValues values(Instant now) {
        return (cluster, metric) -> {
            synchronized (this) {
                return metricHistory.past(cluster, metric, cluster.fact(metric), now);
            }
        };
    }

    public synchronized ValueHistory valueHistory(Instant now) {
        return new ValueHistory(values(now), history.begin(any -> true).orElse(now));
    }

    /** Returns the last record of each series of readings, oldest first. */
    public synchronized List<ReceivedReading> readings(Instant now) {
        return readings.all(now);
    }

    /** Replaces the readings in {@code target} with those that a reader may see. */
    public synchronized void copyReadings(LatestReadings target, Visibility reader) {
        target.copyFrom(readings, one -> reader.showsReading(one.reading()));
    }
}
