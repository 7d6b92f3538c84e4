package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.PartitionCountSetting;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;

/** Creates the topics that a command needs. */
public final class RequiredTopicCreator {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private RequiredTopicCreator() {}

    /**
     * Returns the topics that do not belong to a single cluster, with the partition count that the environment
     * variables configure.
     */
    public static List<TopicSpec> sharedTopics(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        int partitions = PartitionCountSetting.read(new EnvironmentReader(environment, problems));
        if (!problems.isEmpty()) {
            throw RequestFailed.usage(String.join(" ", problems));
        }
        return Topics.shared(partitions);
    }

    /** Creates the missing topics and returns the number of partitions of each topic. */
    public static Map<String, Integer> ensure(KafkaConnectionSettings kafka, List<TopicSpec> topics) {
        Map<String, Object> config = Map.of(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                (int) TIMEOUT.toMillis(),
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                10_000);
        try (Admin admin = open(kafka, config)) {
            TopicAdmin topicAdmin = new TopicAdmin(admin, TIMEOUT);
            topicAdmin.ensure(topics);
            return topicAdmin.partitions(topics.stream().map(TopicSpec::name).collect(Collectors.toSet()));
        } catch (IllegalStateException e) {
            String why = "Topics could not be created at " + kafka.bootstrapServers() + ": " + e.getMessage()
                    + ". Running the same again is safe.";
            throw AuthFailureExplainer.of(e).isPresent() ? RequestFailed.notAccepted(why) : RequestFailed.unknown(why);
        }
    }

    static Admin open(KafkaConnectionSettings kafka, Map<String, Object> config) {
        try {
            return Admin.create(kafka.client(config));
        } catch (KafkaException e) {
            throw ConnectionErrors.invalidBootstrap(kafka.bootstrapServers(), e);
        }
    }
}
