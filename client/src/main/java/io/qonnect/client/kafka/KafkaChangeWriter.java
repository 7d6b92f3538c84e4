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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes to their topics. A producer is kept only once Kafka has confirmed one of its records, because a producer
 * whose first request was refused never recovers (KAFKA-20237). Thread safe.
 */
public class KafkaChangeWriter implements UserChangeWriter, AutoCloseable {
    private final KafkaConnectionSettings kafka;
    private final Supplier<RecordSender> newSender;
    private final AtomicReference<@Nullable RecordSender> confirmed = new AtomicReference<>();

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
        return send(
                name,
                ChangeHeaders.by(author),
                sender -> RegistrationWriter.change(kafka, sender, name, change, author));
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
        return send(
                name, ChangeHeaders.NONE, sender -> sender.send(Topics.CLUSTERS, RecordSender.CLUSTER, name, value));
    }

    @Override
    public long reading(String source, byte[] value) {
        return send(source, ChangeHeaders.NONE, sender -> sender.send(Topics.READINGS, Reading.TYPE, source, value));
    }

    private long send(String topic, String type, String key, byte @Nullable [] value, ChangeHeaders headers) {
        return send(key, headers, sender -> sender.send(topic, type, key, value, headers));
    }

    private long send(String key, ChangeHeaders headers, Function<RecordSender, RecordMetadata> change) {
        return write(key, headers, () -> {
            RecordSender sender = confirmed.get();
            return sender == null ? sendWithNewProducer(change) : change.apply(sender);
        });
    }

    /** Sends one change, and returns its offset. A subclass may log the change, or reword its failure. */
    protected long write(String key, ChangeHeaders headers, Supplier<RecordMetadata> send) {
        return send.get().offset();
    }

    private RecordMetadata sendWithNewProducer(Function<RecordSender, RecordMetadata> change) {
        RecordSender sender = newSender.get();
        boolean isKept = false;
        try {
            RecordMetadata at = change.apply(sender);
            isKept = confirmed.compareAndSet(null, sender);
            return at;
        } finally {
            if (!isKept) {
                sender.close();
            }
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(confirmed.get()).ifPresent(RecordSender::close);
    }
}
