package io.qonnect.routes.process;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.OutputRecord;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The adapters through which the main loop uses Kafka, etcd and Camel. The loop calls all their methods. Each method
 * returns immediately, and its result arrives later through the {@link Mailbox}.
 *
 * @param log the topic {@code decisions}
 * @param inputs all other input topics
 * @param lease the leader key
 * @param outbox sends events and rescore requests
 * @param output sends commands and placements
 */
public record LeadLoopAdapters(Log log, Inputs inputs, Lease lease, Outbox outbox, Output output) {
    /** Access of the leader to the topic {@code decisions}. */
    public interface Log {
        /** Starts a leadership term with a new producer that has not sent any record. */
        void beginTerm(long epoch);

        /** Appends a decision with the leadership term's producer, after all earlier ones. */
        void append(Decision decision, @Nullable String trace);

        /** Closes the leadership term's producer without flushing. */
        void endTerm();

        /** Requests the start and end offsets of the log. */
        void requestLogOffsets(long folded);

        /** Deletes the records before the given offset. */
        void trim(long before);
    }

    /** The readers of all input topics except {@code decisions}. */
    public interface Inputs {
        /**
         * Starts to read all input topics up to their current end offsets. For each topic that reaches its end, the
         * decision logic receives one notification, as described in {@link LeadInput}.
         */
        void catchUp(long epoch);

        /**
         * Reads the cluster's report topic up to its current end, then delivers {@code answer} to the main loop.
         * Nothing is delivered if the leadership term has ended by then.
         */
        void readToEnd(long epoch, LeadInput.ReportsReadTo answer);

        /** Cancels the pending requests of {@link #catchUp} and {@link #readToEnd}. */
        void endTerm();
    }

    /** The leader's lease in etcd. */
    public interface Lease {
        /** Revokes the lease of the given epoch, and does not campaign for the duration {@code campaignBackoff}. */
        void giveUp(long epoch, Duration campaignBackoff);
    }

    /** Sends records whose delivery is not awaited. */
    public interface Outbox {
        void event(Event event);

        void rescore(RescoreRequest rescore);
    }

    /** Sends commands and placements. */
    public interface Output {
        /**
         * Sends a list of records; several lists may be in flight. The result reaches the main loop as
         * {@link LeadLoopMessage.SendResult}.
         */
        void send(List<OutputRecord> list);
    }
}
