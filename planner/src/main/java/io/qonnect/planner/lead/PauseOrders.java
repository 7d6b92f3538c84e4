package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.Stamp;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an application is to be paused. Every lead reads past orders again when it starts, so an order counts
 * only if its sender has seen the pause as it is now.
 */
final class PauseOrders {
    private LeadInput.@Nullable PauseRequested newest;

    /** The first known decision since which the pause has not changed; null = the application has no decision. */
    private @Nullable Stamp unchangedSince;

    void onOrder(LeadInput.PauseRequested order) {
        newest = order;
    }

    void onDecision(@Nullable Decision old, @Nullable Decision next) {
        if (next == null) {
            unchangedSince = null;
        } else if (old == null || !Objects.equals(old.pause(), next.pause())) {
            unchangedSince = next.stamp();
        }
    }

    /** Returns the pause for the decision after {@code current}; null = none. Pausing twice keeps the first pause. */
    @Nullable
    Pause wanted(@Nullable Decision current) {
        Pause inForce = current == null ? null : current.pause();
        if (newest == null || unchangedSince == null || newest.seen().isBelow(unchangedSince)) {
            return inForce;
        }
        return inForce != null && newest.pause() != null ? inForce : newest.pause();
    }
}
