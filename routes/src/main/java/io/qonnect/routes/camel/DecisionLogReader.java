package io.qonnect.routes.camel;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.process.LeadLoopMessage;
import io.qonnect.routes.process.Mailbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.Processor;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.kafka.common.header.Headers;

/**
 * Collects the records of one poll of {@code decisions} and passes them to the lead's event loop as one batch. This is
 * the only reader of the log. Used by the consumer's thread.
 *
 * <p>The log is not compacted, so the only harmless gaps between offsets are transaction markers, which occur after a
 * restore of the log. Any other gap means that the log was trimmed, lost or replaced, and the state built from the log
 * is invalid.
 */
final class DecisionLogReader implements Processor {
    /**
     * Pause between polls while this replica is a standby, so that one fetch returns many records. The pause ends as
     * soon as the replica acquires the leader's lease.
     */
    private static final long STANDBY_DELAY_MILLIS = 1_000;

    /** A poll with at least this many records indicates a backlog. A backlog is read without delay. */
    private static final int BACKLOG_RECORDS = 50;

    /** The number of fields that every kind of record begins with, from {@code kind} to {@code lead}. */
    private static final int LEADING_FIELDS = 7;

    private final Mailbox mailbox;
    private final EtcdClusterService leadership;
    private final Consumer<Throwable> fatal;
    private final List<LeadLoopMessage> poll = new ArrayList<>();

    /** First offset that was not passed to the main loop; -1 = no record was read yet. */
    private long nextOffset = -1;

    /** Supplies the current start offset of the log. */
    private LongSupplier begin = () -> Long.MAX_VALUE;

    DecisionLogReader(Mailbox mailbox, EtcdClusterService leadership, Consumer<Throwable> fatal) {
        this.mailbox = mailbox;
        this.leadership = leadership;
        this.fatal = fatal;
    }

    /**
     * Discards the partly collected batch when the Kafka consumer starts or reconnects, because its records will be
     * read again.
     *
     * @param logBegin returns the start offset of {@code decisions}; called on the consumer's thread
     * @return the offset to which the consumer must seek; -1 = the beginning of the topic
     */
    synchronized long restart(LongSupplier logBegin) {
        poll.clear();
        begin = logBegin;
        return nextOffset;
    }

    @Override
    public synchronized void process(Exchange exchange) throws InterruptedException {
        Message message = exchange.getMessage();
        Long offset = message.getHeader(KafkaConstants.OFFSET, Long.class);
        if (offset == null) {
            throw new IllegalStateException("a record of the decision log has no offset");
        }
        if (nextOffset < 0) {
            nextOffset = offset;
        }
        long expected = nextOffset + poll.size();
        if (offset > expected && begin.getAsLong() <= expected) {
            for (; expected < offset; expected++) {
                poll.add(new LeadLoopMessage.CoreInput(
                        new InputArrival(System.nanoTime(), Instant.now(), null),
                        new LeadInput.DecisionUnreadable(expected)));
            }
        }
        if (offset != expected) {
            IllegalStateException jump = new IllegalStateException("the log of decisions jumped from offset " + expected
                    + " to " + offset + ": it was trimmed, lost or replaced; a new fold is needed");
            fatal.accept(jump);
            throw jump;
        }
        poll.add(item(message, offset));
        if (Boolean.TRUE.equals(message.getHeader(KafkaConstants.LAST_POLL_RECORD, Boolean.class))) {
            mailbox.putRecords(poll);
            nextOffset = offset + 1;
            boolean upToDate = poll.size() < BACKLOG_RECORDS;
            poll.clear();
            if (upToDate) {
                leadership.awaitLease(STANDBY_DELAY_MILLIS);
            }
        }
    }

    private static LeadLoopMessage item(Message message, long offset) {
        byte[] value = message.getBody(byte[].class);
        Optional<Decision> decision = value == null ? Optional.empty() : decode(value);
        Headers headers = message.getHeader(KafkaConstants.HEADERS, Headers.class);
        String trace = headers == null ? null : RecordHeaders.trace(headers).orElse(null);
        LeadInput input = value != null && decision.isPresent()
                ? new LeadInput.DecisionRead(
                        offset,
                        decision.get(),
                        value.length,
                        headers != null && RecordHeaders.isOfEarlierRelease(headers))
                : new LeadInput.DecisionUnreadable(offset);
        return new LeadLoopMessage.CoreInput(new InputArrival(System.nanoTime(), Instant.now(), trace), input);
    }

    /**
     * Decodes a record. Of a kind that only a newer release knows, the leading fields are enough: they tell whether
     * the record takes effect, and so whether this replica may lead, whatever form the rest has.
     */
    static Optional<Decision> decode(byte[] value) {
        return Json.tryRead(value, Decision.class)
                .or(() -> Json.tryRead(Json.bytes(Json.leadingFields(value, LEADING_FIELDS)), Decision.class)
                        .filter(header -> header.kind() == Decision.Kind.UNKNOWN));
    }
}
