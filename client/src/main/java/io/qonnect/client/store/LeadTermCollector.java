package io.qonnect.client.store;

import io.qonnect.kb.decision.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Derives from the decision log who was leader, and when. */
public final class LeadTermCollector {
    private final List<Term> terms = new ArrayList<>();

    /**
     * A period in which one process was the leader.
     *
     * @param epoch its number
     * @param lead name of the leader
     * @param since time of its first record in the log, by the leader's clock
     * @param last time of its last record in the log
     * @param decisions the number of its decisions about applications that took effect
     */
    public record Term(long epoch, String lead, Instant since, Instant last, long decisions) {}

    /** Counts a decision for the leader that made it. A decision with a new epoch starts a new {@link Term}. */
    void accept(Decision decision) {
        long counts = decision.kind() == Decision.Kind.Barrier ? 0 : 1;
        int newest = terms.size() - 1;
        if (newest < 0 || terms.get(newest).epoch() != decision.epoch()) {
            terms.add(new Term(decision.epoch(), decision.lead(), decision.at(), decision.at(), counts));
            return;
        }
        Term old = terms.get(newest);
        terms.set(newest, new Term(old.epoch(), old.lead(), old.since(), decision.at(), old.decisions() + counts));
    }

    List<Term> all() {
        return List.copyOf(terms);
    }

    LeadTermCollector copy() {
        LeadTermCollector copy = new LeadTermCollector();
        copy.terms.addAll(terms);
        return copy;
    }
}
