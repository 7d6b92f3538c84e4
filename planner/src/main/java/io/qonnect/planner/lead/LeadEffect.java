package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.planner.leadership.TermEnd;
import org.jspecify.annotations.Nullable;

/** An action that {@link LeadCore} requests. Actions are carried out in order. */
public sealed interface LeadEffect {
    /**
     * Append to {@code decisions}, after all earlier records, with the producer of the leadership term. The answer is
     * {@link LeadInput.AppendAcked} or {@link LeadInput.AppendFailed}. The first record of a term is its barrier.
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
     * Delete the records of {@code decisions} below the offset {@code before}. The answer is {@link LeadInput.LogStart} or
     * {@link LeadInput.TrimFailed}.
     */
    record Trim(long before) implements LeadEffect {}

    /** Send a request to {@code rescore}. */
    record RequestRescore(RescoreRequest rescore) implements LeadEffect {}

    /**
     * Read all reports that the cluster's topic holds now, deliver them, and then answer with
     * {@link LeadInput.ReportsReadTo}. At most one request per cluster is open.
     */
    record ReadReports(String cluster, long askedNanos) implements LeadEffect {}

    /** Send an event to {@code events}. */
    record EmitEvent(Event event) implements LeadEffect {}

    /** Deliver {@link LeadInput.EndOfBatch} at this monotonic time at the latest. Replaces the previous request. */
    record WakeAt(long nanos) implements LeadEffect {}
}
