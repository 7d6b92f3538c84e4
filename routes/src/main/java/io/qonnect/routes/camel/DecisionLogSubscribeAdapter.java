package io.qonnect.routes.camel;

import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.apache.camel.component.kafka.consumer.support.subcription.DefaultSubscribeAdapter;
import org.apache.camel.component.kafka.consumer.support.subcription.SubscribeAdapter;
import org.apache.camel.component.kafka.consumer.support.subcription.TopicInfo;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;

/**
 * Assigns partitions to the Kafka routes of this Camel context. The internal consumer of {@code decisions} gets its
 * partition without a consumer group, and resumes after the last record that it delivered. That consumer therefore
 * needs neither a rebalance nor committed offsets. All other routes subscribe as usual.
 */
final class DecisionLogSubscribeAdapter implements SubscribeAdapter {
    private final DecisionLogReader log;
    private final String logGroupId;

    /**
     * Creates the adapter.
     *
     * @param log reader of the decision log
     * @param logGroupId group id that identifies the internal consumer, because users' routes may read {@code decisions}, too
     */
    DecisionLogSubscribeAdapter(DecisionLogReader log, String logGroupId) {
        this.log = log;
        this.logGroupId = logGroupId;
    }

    @Override
    public void subscribe(Consumer<?, ?> consumer, ConsumerRebalanceListener listener, TopicInfo topic) {
        if (!consumer.groupMetadata().groupId().equals(logGroupId)) {
            String topics = topic.isPattern() ? topic.getPattern().pattern() : String.join(",", topic.getTopics());
            new DefaultSubscribeAdapter(topics, topic.isPattern()).subscribe(consumer, listener, topic);
            return;
        }
        TopicPartition partition = new TopicPartition(Topics.DECISIONS, 0);
        consumer.assign(List.of(partition));
        long next = log.restart(
                () -> consumer.beginningOffsets(List.of(partition)).getOrDefault(partition, Long.MAX_VALUE));
        if (next < 0) {
            consumer.seekToBeginning(List.of(partition));
        } else {
            consumer.seek(partition, next);
        }
    }
}
