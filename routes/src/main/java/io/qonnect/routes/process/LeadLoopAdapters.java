package io.qonnect.routes.process;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.LeadOutputRecord;
import io.qonnect.planner.output.SentSecretRecorder;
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
 * @param baselines writes to the topic {@code baselines}
 * @param sentSecrets writes to the topic {@code commands.secrets.sent}
 */
public record LeadLoopAdapters(
        Log log,
        Inputs inputs,
        Lease lease,
        Outbox outbox,
        Output output,
        Baselines baselines,
        SentSecrets sentSecrets) {
    /** Access of the leader to the topic {@code decisions}. */
    public interface Log {
        /** Switches to a new Kafka producer for the given leader epoch. Called when this replica becomes the leader. */
        void beginTerm(long epoch);

        /**
         * Appends a decision to the topic, in the order of the calls. The result reaches the main loop as
         * {@link LeadInput.AppendAcked} or {@link LeadInput.AppendFailed}.
         */
        void append(Decision decision, @Nullable String trace);

        /**
         * Closes the Kafka producer and discards its unsent decisions. Called when this replica stops being the leader.
         */
        void endTerm();

        /**
         * Queries the start and end offsets of the topic. They reach the main loop as {@link LeadInput.LogStart} and
         * {@link LeadInput.LogEnd}.
         *
         * @param folded offset of the next record that this replica will apply; returned with the end offset, so that
         *     the two can be compared
         */
        void requestLogOffsets(long folded);

        /** Deletes the records before the given offset. */
        void trim(long before);
    }

    /** The readers of all input topics except {@code decisions}. */
    public interface Inputs {
        /**
         * Queries the current end offsets of the input topics, and notifies the main loop as the readers reach them. A
         * new leader calls this so that it does not decide on outdated input.
         *
         * @param epoch the current leader epoch. Notifications that arrive after it has ended are dropped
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
        /**
         * Resigns as the leader of the given epoch, and stays out of the leader election for {@code campaignBackoff}.
         */
        void giveUp(long epoch, Duration campaignBackoff);
    }

    /** Writes to the topics {@code events} and {@code rescore}. The main loop is not told whether a write succeeded. */
    public interface Outbox {
        void event(Event event);

        void rescore(RescoreRequest rescore);
    }

    /**
     * Writes the records that follow from decisions to the topics {@code commands.<cluster>} and {@code placements}.
     */
    public interface Output {
        /**
         * Sends a list of records; several lists may be in flight. The result reaches the main loop as
         * {@link LeadLoopMessage.SendResult}.
         */
        void send(List<LeadOutputRecord> list);
    }

    /** Writes to the topic {@code baselines}. The main loop learns of a success by reading the record back. */
    public interface Baselines {
        void write(LeadEffect.WriteBaseline write);
    }

    /** Writes to the topic {@code commands.secrets.sent}. The main loop learns of a success by reading the record back. */
    public interface SentSecrets {
        void write(SentSecretRecorder.Write write);
    }
}
