package io.qonnect.streams.kafka;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how Kafka Streams continues when its producer fails to write a record. After a retriable error, the process
 * exits and resumes from the last commit when it is restarted. After any other error, the record is dropped and a
 * warning event is written, so that the record cannot block its task forever. {@link AuxiliaryRecordWriter} deals with
 * its own failures.
 */
public final class WriteFailureHandler implements ProductionExceptionHandler {
    /** Setting with the name of the process, used as source of its events. */
    static final String SOURCE = "qonnect.source";

    private static final Logger LOG = LoggerFactory.getLogger(WriteFailureHandler.class);

    private String source = "streams";

    @Override
    public void configure(Map<String, ?> configs) {
        if (configs.get(SOURCE) instanceof String name) {
            source = name;
        }
    }

    @Override
    public Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        // Fail the thread without a commit, which ends the process. The next process repeats the uncommitted work of
        // all tasks. Response.retry() would fail only this task. The other tasks share the producer and have lost
        // records too, but they would still commit their input offsets.
        if (exception instanceof RetriableException) {
            return Response.fail();
        }
        LOG.error("Cannot write a record, an event replaces it topic={}", record.topic(), exception);
        return Response.resume(List.of(notWritten(source, record, exception)));
    }

    /** Creates the event that replaces a lost record. */
    static ProducerRecord<byte[], byte[]> notWritten(
            String source, ProducerRecord<byte[], byte[]> record, Exception why) {
        byte[] value = record.value();
        String message = "A record of " + (value == null ? 0 : value.length) + " bytes for " + record.topic()
                + " was not written: " + why.getMessage() + ".";
        Event event = Event.of(
                Instant.now(), Severity.Warning, EventReasons.RECORD_NOT_WRITTEN, source, null, null, null, message);
        return new ProducerRecord<>(Topics.EVENTS, null, Json.bytes(event));
    }
}
