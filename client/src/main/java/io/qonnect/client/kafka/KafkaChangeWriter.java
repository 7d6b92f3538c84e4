package io.qonnect.client.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Writes changes to their topics through one producer, which is created with the first change. Thread safe. */
public class KafkaChangeWriter implements UserChangeWriter, AutoCloseable {
    private final KafkaConnectionSettings kafka;
    private final Supplier<RecordSender> newSender;
    private @Nullable RecordSender sender;

    public KafkaChangeWriter(KafkaConnectionSettings kafka, Supplier<RecordSender> newSender) {
        this.kafka = kafka;
        this.newSender = newSender;
    }

    @Override
    public long spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        return send(Topics.SPECS, RecordSender.SPEC, application.toString(), value, headers);
    }

    @Override
    public long tenant(String name, JsonNode document, ChangeHeaders headers) {
        return send(Topics.SPECS, RecordSender.SPEC, TenantDocumentCodec.key(name), Json.bytes(document), headers);
    }

    @Override
    public long cluster(String name, UnaryOperator<ClusterRegistration> change, @Nullable String author) {
        return write(
                name, ChangeHeaders.by(author), () -> RegistrationWriter.change(kafka, sender(), name, change, author));
    }

    @Override
    public long order(OperatorOrder order, @Nullable String author) {
        String key = Objects.toString(order.application(), "");
        return send(Topics.ORDERS, RecordSender.ORDER, key, Json.bytes(order), ChangeHeaders.by(author));
    }

    @Override
    public long event(Event event) {
        String key = Objects.toString(event.application(), "");
        return send(Topics.EVENTS, RecordSender.EVENT, key, Json.bytes(event), ChangeHeaders.NONE);
    }

    @Override
    public long invitation(InvitationRecord claim) {
        return send(Topics.INVITATIONS, InvitationRecord.TYPE, claim.cluster(), Json.bytes(claim), ChangeHeaders.NONE);
    }

    @Override
    public long registration(String name, byte @Nullable [] value) {
        return write(name, ChangeHeaders.NONE, () -> sender().send(Topics.CLUSTERS, RecordSender.CLUSTER, name, value));
    }

    @Override
    public long reading(String source, byte[] value) {
        return write(source, ChangeHeaders.NONE, () -> sender().send(Topics.READINGS, Reading.TYPE, source, value));
    }

    private long send(String topic, String type, String key, byte @Nullable [] value, ChangeHeaders headers) {
        return write(key, headers, () -> sender().send(topic, type, key, value, headers));
    }

    /** Sends one change, and returns its offset. A subclass may log the change, or reword its failure. */
    protected long write(String key, ChangeHeaders headers, Supplier<RecordMetadata> send) {
        return send.get().offset();
    }

    private synchronized RecordSender sender() {
        if (sender == null) {
            sender = newSender.get();
        }
        return sender;
    }

    @Override
    public synchronized void close() {
        Optional.ofNullable(sender).ifPresent(RecordSender::close);
    }
}
