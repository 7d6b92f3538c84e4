package io.qonnect.connections.kafka.topics;

import static java.util.Objects.requireNonNull;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.topic.TopicCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/**
 * Creates topics. If a hosted Kafka rejects a topic's settings, the topic is created without the optional settings, and
 * the topic check later reports them as missing.
 */
final class TopicCreator {
    /** Groups of settings that are left out, one after the other, when Kafka refuses a topic. */
    private static final List<Set<String>> DISPENSABLE = List.of(TopicCheck.COMPACTION, TopicCheck.SAFETY);

    private final Admin admin;
    private final Duration timeout;

    /**
     * Creates a helper that uses the given admin client.
     *
     * @param timeout timeout of each call to Kafka
     */
    TopicCreator(Admin admin, Duration timeout) {
        this.admin = admin;
        this.timeout = timeout;
    }

    /** Creates the topics. Existing ones are left unchanged. */
    void create(List<NewTopic> topics) {
        create(topics, DISPENSABLE);
    }

    private void create(List<NewTopic> topics, List<Set<String>> dispensable) {
        Map<String, KafkaFuture<Void>> futures = admin.createTopics(topics).values();
        List<NewTopic> refused = new ArrayList<>();
        for (NewTopic topic : topics) {
            try {
                requireNonNull(futures.get(topic.name())).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                if (isConfigRejection(e.getCause()) && !dispensable.isEmpty()) {
                    refused.add(without(dispensable.get(0), topic));
                } else if (!(e.getCause() instanceof TopicExistsException)) {
                    throw new IllegalStateException(
                            "Kafka does not create topic " + topic.name() + ": " + failureReason(e), e);
                }
            } catch (TimeoutException e) {
                throw TopicAdmin.timedOut(timeout, e);
            } catch (InterruptedException e) {
                throw TopicAdmin.interrupted(e);
            }
        }
        if (!refused.isEmpty()) {
            create(refused, dispensable.subList(1, dispensable.size()));
        }
    }

    private static boolean isConfigRejection(@Nullable Throwable refusal) {
        return refusal instanceof PolicyViolationException || refusal instanceof InvalidConfigurationException;
    }

    private static NewTopic without(Set<String> settings, NewTopic topic) {
        Map<String, String> rest = new TreeMap<>(topic.configs());
        rest.keySet().removeAll(settings);
        return new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor()).configs(rest);
    }

    private static String failureReason(ExecutionException e) {
        return e.getCause() instanceof InvalidReplicationFactorException tooFewBrokers
                ? "it has too few brokers yet; start the others, or, if there are no more, set"
                        + " offsets.topic.replication.factor of the brokers to their number ("
                        + tooFewBrokers.getMessage() + ")"
                : AuthFailureExplainer.explain(e);
    }
}
