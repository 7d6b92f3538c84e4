package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.client.store.usage.UsageHistoryAggregator;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the part of the {@code history} topic that savings reports and advice need. */
public final class UsageHistoryReader {
    private UsageHistoryReader() {}

    /**
     * Sums up the history of some applications from a time until now.
     *
     * @throws RequestFailed when Kafka does not answer, or shows no such topic
     */
    public static Savings read(KafkaConnectionSettings kafka, Instant since, Predicate<AppKey> wanted) {
        SavingsAggregator aggregator = new SavingsAggregator(since, wanted);
        feed(kafka, since, aggregator::accept);
        return aggregator.savings();
    }

    /** Sums up the month of some applications as a gateway does. */
    public static Savings readLastMonth(KafkaConnectionSettings kafka, Instant now, Predicate<AppKey> wanted) {
        UsageHistoryAggregator history = new UsageHistoryAggregator();
        feed(
                kafka,
                UsageHistoryAggregator.monthBefore(now),
                record -> parse(record)
                        .ifPresent(read -> history.accept(
                                new HistoryRecord(
                                        read.at(),
                                        null,
                                        read.totals().stream()
                                                .filter(total -> wanted.test(total.application()))
                                                .toList()),
                                now)));
        return history.lastMonth(now, wanted);
    }

    /** Reads the clusters' past values, and how long applications have run. A topic that the user may not read counts as empty. */
    public static ValueHistory readValues(KafkaConnectionSettings kafka, Instant now) {
        ClusterMetricHistory values = new ClusterMetricHistory();
        UsageHistoryAggregator usage = new UsageHistoryAggregator();
        try (TopicFollower follower =
                new TopicFollower(kafka, Set.of(Topics.READINGS, Topics.HISTORY)::contains, record -> {
                    if (record.topic().equals(Topics.READINGS)) {
                        values.accept(record, now);
                    } else if (usage.begin(any -> true).isEmpty()) {
                        parse(record).ifPresent(read -> usage.accept(read, now));
                    }
                })) {
            follower.skipBefore(Topics.HISTORY, now.minus(ClusterMetricHistory.KEPT));
            follower.readToEnd();
        }
        return new ValueHistory(
                (cluster, metric) -> values.past(cluster, metric, cluster.fact(metric), now),
                usage.begin(any -> true).orElse(now));
    }

    private static Optional<HistoryRecord> parse(TopicRecord record) {
        return Optional.ofNullable(record.value()).flatMap(value -> Json.tryRead(value, HistoryRecord.class));
    }

    private static void feed(KafkaConnectionSettings kafka, Instant since, Consumer<TopicRecord> sink) {
        try (TopicFollower follower = new TopicFollower(kafka, Topics.HISTORY::equals, sink)) {
            follower.skipBefore(since);
            follower.readToEnd();
            if (!follower.hasTopics()) {
                throw RequestFailed.notAccepted(
                        "The Kafka at " + kafka.bootstrapServers() + " shows no topic " + Topics.HISTORY
                                + ". Either Streams is older than this command, or the Kafka users lack the rights for that topic: see `"
                                + SuggestedCommandFormatter.programName() + " acls`.");
            }
        }
    }
}
