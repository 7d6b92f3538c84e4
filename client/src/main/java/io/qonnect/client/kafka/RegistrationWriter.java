package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Changes the registrations of clusters without losing what others change at the same time. */
public final class RegistrationWriter {
    private RegistrationWriter() {}

    /**
     * Changes a registration and returns the position of the new record.
     *
     * @param author who makes the change; null = not specified
     * @throws RequestFailed when there is no such cluster, the result is invalid, or Kafka does not answer
     */
    public static RecordMetadata change(
            KafkaConnectionSettings kafka,
            RecordSender sender,
            String name,
            UnaryOperator<ClusterRegistration> change,
            @Nullable String author) {
        List<TopicRecord> read = new ArrayList<>();
        try (TopicFollower follower = new TopicFollower(kafka, Topics.CLUSTERS::equals, read::add)) {
            return change(name, change, new RegistrationLog() {
                @Override
                public List<TopicRecord> newRecords() {
                    read.clear();
                    follower.readToEnd();
                    return List.copyOf(read);
                }

                @Override
                public RecordMetadata append(byte @Nullable [] value) {
                    return sender.send(Topics.CLUSTERS, RecordSender.CLUSTER, name, value, ChangeHeaders.by(author));
                }
            });
        }
    }

    /**
     * Reads, changes and writes a registration. A record replaces the whole registration, so it would overwrite a
     * change that another user wrote after the read. The method detects such a conflict after its write, applies its
     * own change to the other user's version, and writes again.
     */
    static RecordMetadata change(String name, UnaryOperator<ClusterRegistration> change, RegistrationLog log) {
        FederationView view = new FederationView();
        log.newRecords().forEach(view::accept);
        RecordMetadata at = log.append(changed(view, name, change));
        List<TopicRecord> later = new ArrayList<>();
        while (true) {
            later.addAll(readNewer(name, log));
            long own = at.offset();
            List<TopicRecord> between = later.stream()
                    .filter(e -> e.offset() < own && name.equals(e.key()))
                    .toList();
            if (between.isEmpty()) {
                return at;
            }
            later.removeIf(e -> e.offset() <= own);
            between.forEach(view::accept);
            if (!view.registrations().containsKey(name)) {
                log.append(null);
                throw RequestFailed.notAccepted(name + " was removed meanwhile, and stays so; nothing was changed.");
            }
            at = log.append(changed(view, name, change));
        }
    }

    private static List<TopicRecord> readNewer(String name, RegistrationLog log) {
        try {
            return log.newRecords();
        } catch (RequestFailed silent) {
            throw RequestFailed.unknown(
                    "The registration of " + name + " was written, but then Kafka did not answer. It may have"
                            + " overwritten a change that somebody else made at the same time. Check the cluster.");
        }
    }

    private static byte[] changed(FederationView view, String name, UnaryOperator<ClusterRegistration> change) {
        return Json.bytes(
                ClusterRegistrationEditor.requireValid(change.apply(ClusterRegistrationEditor.find(view, name))));
    }
}
