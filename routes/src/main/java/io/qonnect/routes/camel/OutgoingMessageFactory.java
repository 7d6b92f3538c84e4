package io.qonnect.routes.camel;

import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.output.LeadOutputRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import org.apache.camel.CamelContext;
import org.apache.camel.Message;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.support.DefaultMessage;

/**
 * Converts outgoing records into Camel messages. Each message names its own topic and inherits nothing from an inbound
 * message.
 */
final class OutgoingMessageFactory {
    private OutgoingMessageFactory() {}

    static Message of(CamelContext context, LeadOutputRecord outgoing, String source) {
        Message message = new DefaultMessage(context);
        byte[] value = outgoing.value();
        message.setBody(value);
        String cluster = outgoing.cluster();
        // The CloudEvents id must be unique, but outgoing.id() can repeat: one decision produces records for several
        // topics, and the same content may be sent again later.
        String id = outgoing.id() + "/" + UUID.randomUUID();
        RecordHeaders.of(outgoing.type(), source, id, Instant.now(), outgoing.trace())
                .forEach((name, text) -> message.setHeader(name, text.getBytes(StandardCharsets.UTF_8)));
        message.setHeader(KafkaConstants.KEY, outgoing.recordKey().getBytes(StandardCharsets.UTF_8));
        message.setHeader(
                KafkaConstants.OVERRIDE_TOPIC, cluster == null ? Topics.PLACEMENTS : Topics.commands(cluster));
        return message;
    }
}
