package io.qonnect.gateway.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.KafkaChangeWriter;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the changes of the gateway's users, and logs each. */
public final class KafkaUserChangeWriter extends KafkaChangeWriter {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaUserChangeWriter.class);

    public KafkaUserChangeWriter(KafkaConnectionSettings kafka) {
        super(kafka, () -> new RecordSender(kafka, "gateway", null));
    }

    /** Sends and logs a change. Error messages name the brokers, so they go to the log and not to the user. */
    @Override
    protected long write(String key, ChangeHeaders headers, Supplier<RecordMetadata> send) {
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
                case NotAccepted, NotFound ->
                    new ApiError(
                            503, "Kafka did not take the change, so nothing was changed. The gateway's log says why.");
                case Unknown ->
                    new ApiError(
                            504,
                            "Kafka did not confirm the change in time, so it may or may not have been made. Sending it again is safe.");
            };
        }
    }
}
