package io.qonnect.testbed.kafka;

import io.qonnect.client.kafka.RequiredTopicCreator;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.TestbedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the topics of an installation and registers its clusters, as the command {@code join} does. */
public final class FederationTopicInitializer {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private FederationTopicInitializer() {}

    /** Creates the topics and registers the clusters, on a Kafka that needs no authentication. */
    public static void prepare(String bootstrapServers, List<ClusterRegistration> clusters) {
        prepare(KafkaConnectionSettings.open(bootstrapServers), clusters);
    }

    /** Creates all missing topics, then writes the registrations. */
    public static void prepare(KafkaConnectionSettings kafka, List<ClusterRegistration> clusters) {
        // a new topic has no partition leader for a moment, so use a short retry backoff
        Map<String, Object> settings = kafka.client(Map.of("retry.backoff.ms", 20));
        try (Admin admin = Admin.create(settings)) {
            List<TopicSpec> topics = new ArrayList<>(RequiredTopicCreator.sharedTopics(System.getenv()));
            clusters.forEach(cluster -> topics.addAll(Topics.ofCluster(cluster.name())));
            new TopicAdmin(admin, TIMEOUT).ensure(topics);
        }
        try (KafkaProducer<String, byte[]> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (ClusterRegistration cluster : clusters) {
                producer.send(new ProducerRecord<>(Topics.CLUSTERS, cluster.name(), Json.bytes(cluster)))
                        .get();
            }
        } catch (ExecutionException failed) {
            throw new TestbedException("the clusters could not be registered", failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while the clusters were registered", interrupted);
        }
    }
}
