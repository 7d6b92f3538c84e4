package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.Spinner;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.RegistrationWriter;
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
    RecordMetadata change(String name, UnaryOperator<ClusterRegistration> change) {
        try (RecordSender sender = connection.sender()) {
            Spinner spinner = connection.spinner();
            try {
                return RegistrationWriter.change(connection.kafka(), sender, name, change, ConnectionOptions.author());
            } finally {
                spinner.close();
            }
        }
    }

    /** Removes a registration. */
    RecordMetadata remove(String name) {
        try (RecordSender sender = connection.sender()) {
            return sender.send(Topics.CLUSTERS, RecordSender.CLUSTER, name, null);
        }
    }

    /** Formats the position of a record. */
    public static String position(RecordMetadata at) {
        return at.topic() + " partition " + at.partition() + " offset " + at.offset();
    }
}
