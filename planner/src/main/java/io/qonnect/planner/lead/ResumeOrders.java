package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.Stamp;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an operator has asked to retry what an application has given up. An order counts only for the decision
 * that its sender saw. A lead that starts may read the order before that decision, so orders are kept until a later
 * decision is known.
 */
final class ResumeOrders {
    private final NavigableSet<Stamp> seen = new TreeSet<>();

    void onOrder(Stamp decision) {
        seen.add(decision);
    }

    void onDecision(@Nullable Decision decision) {
        if (decision != null) {
            seen.headSet(decision.stamp()).clear();
        }
    }

    boolean isOrderedFor(@Nullable Decision current) {
        return current != null && seen.contains(current.stamp());
    }
}
