package io.qonnect.gateway.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.RegistrationWriter;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.api.UserChangeWriter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes changes through one producer, which is created with the first change. Thread safe. */
public final class KafkaUserChangeWriter implements UserChangeWriter, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaUserChangeWriter.class);

    private final KafkaConnectionSettings kafka;
    private @Nullable RecordSender sender;

    public KafkaUserChangeWriter(KafkaConnectionSettings kafka) {
        this.kafka = kafka;
    }

    @Override
    public long spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        String key = application.toString();
        return write(key, headers, () -> sender().send(Topics.SPECS, RecordSender.SPEC, key, value, headers));
    }

    @Override
    public long tenant(String name, JsonNode document, ChangeHeaders headers) {
        String key = TenantDocumentCodec.key(name);
        return write(
                key, headers, () -> sender().send(Topics.SPECS, RecordSender.SPEC, key, Json.bytes(document), headers));
    }

    @Override
    public long cluster(String name, UnaryOperator<ClusterRegistration> change, String author) {
        return write(
                name, ChangeHeaders.by(author), () -> RegistrationWriter.change(kafka, sender(), name, change, author));
    }

    @Override
    public long order(OperatorOrder order, String author) {
        String key = Objects.toString(order.application(), "");
        ChangeHeaders headers = ChangeHeaders.by(author);
        return write(
                key, headers, () -> sender().send(Topics.ORDERS, RecordSender.ORDER, key, Json.bytes(order), headers));
    }

    @Override
    public long event(Event event) {
        String key = Objects.toString(event.application(), "");
        return write(
                key,
                ChangeHeaders.NONE,
                () -> sender().send(Topics.EVENTS, RecordSender.EVENT, key, Json.bytes(event)));
    }

    @Override
    public long invitation(InvitationRecord claim) {
        return write(
                claim.cluster(),
                ChangeHeaders.NONE,
                () -> sender().send(Topics.INVITATIONS, InvitationRecord.TYPE, claim.cluster(), Json.bytes(claim)));
    }

    /** Sends and logs a change. Error messages name the brokers, so they go to the log and not to the user. */
    private static long write(String key, ChangeHeaders headers, Supplier<RecordMetadata> send) {
        try {
            RecordMetadata at = send.get();
            LOG.info(
                    "A change was written. topic={} offset={} key={} author={}",
                    at.topic(),
                    at.offset(),
                    key,
                    headers.author());
            return at.offset();
        } catch (RequestFailed failed) {
            LOG.warn("A change was not confirmed. key={} author={} why={}", key, headers.author(), failed.getMessage());
            throw switch (failed.kind()) {
                case Refused, Usage -> failed;
                case NotAccepted ->
                    new ApiError(
                            503, "Kafka did not take the change, so nothing was changed. The gateway's log says why.");
                case Unknown ->
                    new ApiError(
                            504,
                            "Kafka did not confirm the change in time, so it may or may not have been made. Sending it again is safe.");
            };
        }
    }

    private synchronized RecordSender sender() {
        if (sender == null) {
            sender = new RecordSender(kafka, "gateway", null);
        }
        return sender;
    }

    @Override
    public synchronized void close() {
        Optional.ofNullable(sender).ifPresent(RecordSender::close);
    }
}
