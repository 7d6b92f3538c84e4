package io.qonnect.cli.command.cluster;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RequiredTopicCreator;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates the topics that a new member needs. */
final class MemberTopics {
    private MemberTopics() {}

    static void create(KafkaConnectionSettings kafka, String cluster, Map<String, String> environment) {
        List<String> problems = malformed(cluster, RequiredTopicCreator.ensure(kafka, topics(cluster, environment)));
        if (!problems.isEmpty()) {
            throw RequestFailed.notAccepted(problems);
        }
    }

    /**
     * Returns the topics to create: the cluster's own topics and the shared topics. The shared topics are missing on a
     * new Kafka where no lead replica and no Streams instance has run yet.
     */
    static List<TopicSpec> topics(String cluster, Map<String, String> environment) {
        List<TopicSpec> all = new ArrayList<>(RequiredTopicCreator.sharedTopics(environment));
        all.addAll(Topics.ofCluster(cluster));
        return all;
    }

    /**
     * Returns an error message for each of the cluster's command and report topics that does not have exactly one
     * partition. A broker may have auto-created the topic with its own defaults, for example if the agent was started
     * before {@code join}.
     */
    static List<String> malformed(String cluster, Map<String, Integer> partitions) {
        return Stream.of(Topics.commands(cluster), Topics.reports(cluster))
                .filter(topic -> partitions.getOrDefault(topic, 1) != 1)
                .map(topic -> topic + " has " + partitions.get(topic)
                        + " partitions; it must have 1. No cluster can have used it. Stop the agent of " + cluster
                        + ", delete the topic, and run the same again.")
                .toList();
    }
}
