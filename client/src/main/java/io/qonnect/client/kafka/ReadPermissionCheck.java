package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.topic.Topics;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Detects a Kafka user who may write applications or readings but may not read any topic. Kafka hides topics from such a user
 * without an error.
 */
final class ReadPermissionCheck {
    private ReadPermissionCheck() {}

    /**
     * Returns whether Kafka forbids this user to read. Kafka is queried only if the listed topics include {@code specs}
     * or {@code readings}, but not {@code applications}.
     *
     * @param listed the topics that Kafka lists for the user
     */
    static boolean isReadForbidden(Consumer<?, ?> consumer, Set<String> listed) {
        boolean writes = listed.contains(Topics.SPECS) || listed.contains(Topics.READINGS);
        if (!writes || listed.contains(Topics.APPLICATIONS)) {
            return false;
        }
        try {
            var _ = consumer.partitionsFor(Topics.APPLICATIONS);
            return false;
        } catch (TopicAuthorizationException hidden) {
            return true;
        }
    }

    static RequestFailed refusal() {
        return RequestFailed.notAccepted(
                "This command reads the topics of QONNECT, which this Kafka user may not; nothing"
                        + " was done. The role submitter can only run publish and delete, without --wait and --dry-run=server,"
                        + " and the role feed only publish-reading. For more, use the role publisher: docs/reference/credentials.md.");
    }
}
