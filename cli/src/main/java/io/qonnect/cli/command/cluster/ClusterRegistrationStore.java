package io.qonnect.cli.command.cluster;

import io.qonnect.cli.access.KafkaFederationAccess;
import io.qonnect.cli.access.RecordPosition;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.topic.Topics;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Reads and writes cluster registrations. */
public final class ClusterRegistrationStore {
    private final ConnectionOptions connection;

    ClusterRegistrationStore(ConnectionOptions connection) {
        this.connection = connection;
    }

    /** Changes a registration and returns the position of the new record. */
    RecordPosition change(String name, UnaryOperator<ClusterRegistration> change) {
        return connection.federation().changeCluster(name, change);
    }

    /** Removes a registration. */
    RecordMetadata remove(String name) {
        try (RecordSender sender = connection.sender()) {
            return sender.send(Topics.CLUSTERS, RecordSender.CLUSTER, name, null);
        }
    }

    /** Formats the position of a record. */
    public static String position(RecordMetadata at) {
        return KafkaFederationAccess.position(at).toString();
    }
}
