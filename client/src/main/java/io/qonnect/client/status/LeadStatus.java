package io.qonnect.client.status;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.LeadTermCollector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status of a lead replica according to the decision log. A standby that has never led is not in the log.
 *
 * @param lead name of the leader
 * @param state whether it leads now
 * @param epoch epoch of its newest term
 * @param since start of that term, by the leader's clock
 * @param last time of its last record, by the leader's clock
 * @param decisions number of decisions in that term
 */
public record LeadStatus(String lead, State state, long epoch, Instant since, Instant last, long decisions) {
    /** Whether a lead replica leads now, or only led in the past. */
    public enum State {
        Leading,
        Led,
        /** This replica was the most recent leader; whether it still leads is unknown. */
        LedLast
    }

    /**
     * Returns the present and former leaders, the newest term first.
     *
     * @param leaseEpoch epoch of the leader that holds the lease; 0 = nobody holds it, null = not known. The log alone
     *     does not tell a dead leader from an idle one.
     */
    public static List<LeadStatus> all(FederationView view, @Nullable Long leaseEpoch) {
        Map<String, LeadStatus> newest = new LinkedHashMap<>();
        List<LeadTermCollector.Term> terms = new ArrayList<>(view.terms());
        Collections.reverse(terms);
        for (LeadTermCollector.Term term : terms) {
            State state = newest.isEmpty() && leaseEpoch == null ? State.LedLast : State.Led;
            if (leaseEpoch != null && leaseEpoch == term.epoch()) {
                state = State.Leading;
            }
            newest.putIfAbsent(
                    term.lead(),
                    new LeadStatus(term.lead(), state, term.epoch(), term.since(), term.last(), term.decisions()));
        }
        return List.copyOf(newest.values());
    }
}
