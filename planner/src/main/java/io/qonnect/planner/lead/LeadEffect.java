package io.qonnect.planner.lead;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.planner.leadership.TermEnd;
import org.jspecify.annotations.Nullable;

/** An action that {@link LeadCore} requests. Actions are carried out in order. */
public sealed interface LeadEffect {
    /**
     * Append a record to the {@code decisions} topic, after all earlier records, with the producer of the current
     * leadership term. The answer is {@link LeadInput.AppendAcked} or {@link LeadInput.AppendFailed}.
     *
     * @param trace trace of the input that caused the decision; null = start a new trace
     */
    record Append(Decision decision, @Nullable String trace) implements LeadEffect {}

    /**
     * End the leadership term: close its producer without flushing, revoke the lease, and do not campaign before the
     * back-off has passed. No answer is expected.
     *
     * @param reason stable code
     * @param detail one sentence
     * @param backOffNanos how long not to campaign; at least 0
     */
    record EndTerm(TermEnd.Reason reason, String detail, long backOffNanos) implements LeadEffect {}

    /**
     * Delete the records of the {@code decisions} topic below the offset {@code before}. The answer is
     * {@link LeadInput.LogStart} or {@link LeadInput.TrimFailed}.
     */
    record Trim(long before) implements LeadEffect {}

    /** Write to the {@code rescore} topic to ask for other candidate clusters, because no listed one can be used. */
    record RequestRescore(RescoreRequest rescore) implements LeadEffect {}

    /**
     * Read all reports that the cluster's topic holds now, deliver them, and then answer with
     * {@link LeadInput.ReportsReadTo}. At most one request per cluster is open.
     */
    record ReadReports(String cluster, long askedNanos) implements LeadEffect {}

    /**
     * Write an application's record in the {@code baselines} topic; null = a tombstone. The only answer is the record
     * itself, as {@link LeadInput.BaselineRead}. Without that answer, the write is requested again.
     */
    record WriteBaseline(AppKey application, @Nullable Wish baseline) implements LeadEffect {}

    /** Write an event for operators to the {@code events} topic. */
    record EmitEvent(Event event) implements LeadEffect {}

    /** Deliver {@link LeadInput.EndOfBatch} at this monotonic time at the latest. Replaces the previous request. */
    record WakeAt(long nanos) implements LeadEffect {}
}
