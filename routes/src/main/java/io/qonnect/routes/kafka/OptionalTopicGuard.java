package io.qonnect.routes.kafka;

import io.qonnect.connections.LogThrottle;
import io.qonnect.kb.topic.Topics;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a reader go on when Kafka forbids it to read an {@link Topics#isOptional optional} topic. The topic is paused until the
 * next attempt, and no catch-up waits for it meanwhile. Used only by the reading thread.
 */
final class OptionalTopicGuard {
    private static final Logger LOG = LoggerFactory.getLogger(OptionalTopicGuard.class);

    private final Consumer<?, ?> consumer;
    private final Set<String> forbidden = new HashSet<>();
    private final LogThrottle throttle = new LogThrottle();

    OptionalTopicGuard(Consumer<?, ?> consumer) {
        this.consumer = consumer;
    }

    /**
     * Pauses the topics that a poll was refused.
     *
     * @throws TopicAuthorizationException the given exception, if the lead cannot work without one of those topics
     */
    void onRefused(TopicAuthorizationException refusal) {
        Set<String> topics = refusal.unauthorizedTopics();
        if (topics.isEmpty() || !topics.stream().allMatch(Topics::isOptional)) {
            throw refusal;
        }
        forbidden.addAll(topics);
        consumer.pause(consumer.assignment().stream().filter(this::isForbidden).toList());
        if (throttle.isDue(topics.toString(), System.nanoTime())) {
            LOG.warn("An optional topic may not be read; apply the permissions of 'qonnect acls'. topics={}", topics);
        }
    }

    boolean isForbidden(TopicPartition partition) {
        return forbidden.contains(partition.topic());
    }

    /** Makes the next poll try the paused topics again. */
    void retry() {
        if (!forbidden.isEmpty()) {
            forbidden.clear();
            consumer.resume(consumer.paused());
        }
    }
}
