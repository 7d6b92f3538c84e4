package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.function.Predicate;

/** Reads the part of the {@code history} topic that a savings report needs. */
public final class UsageHistoryReader {
    private UsageHistoryReader() {}

    /**
     * Sums up the history of some applications from a time until now.
     *
     * @throws RequestFailed when Kafka does not answer, or shows no such topic
     */
    public static Savings read(KafkaConnectionSettings kafka, Instant since, Predicate<AppKey> wanted) {
        SavingsAggregator aggregator = new SavingsAggregator(since, wanted);
        try (TopicFollower follower = new TopicFollower(kafka, Topics.HISTORY::equals, aggregator::accept)) {
            follower.skipBefore(since);
            follower.readToEnd();
            if (!follower.hasTopics()) {
                throw RequestFailed.notAccepted(
                        "The Kafka at " + kafka.bootstrapServers() + " shows no topic " + Topics.HISTORY
                                + ". Either Streams is older than this command, or the Kafka users lack the rights for that topic: see `"
                                + SuggestedCommandFormatter.programName() + " acls`.");
            }
        }
        return aggregator.savings();
    }
}
