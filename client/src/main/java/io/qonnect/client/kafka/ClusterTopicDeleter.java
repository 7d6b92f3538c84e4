package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** Deletes the topics of a cluster that has left. */
public final class ClusterTopicDeleter {
    private static final int TIMEOUT_MILLIS = 30_000;

    private ClusterTopicDeleter() {}

    /** Returns the names of the topics that existed. */
    public static List<String> delete(KafkaConnectionSettings kafka, String cluster) {
        try (Admin admin = RequiredTopicCreator.open(
                kafka, Map.of(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS))) {
            List<String> names = Topics.ofCluster(cluster).stream()
                    .map(TopicSpec::name)
                    .filter(admin.listTopics().names().get()::contains)
                    .toList();
            admin.deleteTopics(names).all().get();
            return names;
        } catch (ExecutionException failed) {
            throw RequestFailed.unknown(
                    "The topics of " + cluster + " are not deleted: " + AuthFailureExplainer.explain(failed)
                            + ". Run the same again, with a Kafka user that may delete them.");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown(
                    "Interrupted while deleting the topics of " + cluster + ". Run the same again.");
        }
    }
}
