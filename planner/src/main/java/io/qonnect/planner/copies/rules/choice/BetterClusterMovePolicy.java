package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.MoveReason;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.selection.SelectionResult;
import java.util.Map;

/** Decides whether a component may move to a better-scoring cluster, and when. */
final class BetterClusterMovePolicy {
    private final DecisionDraft draft;
    private final PlanningInput input;

    BetterClusterMovePolicy(DecisionDraft draft) {
        this.draft = draft;
        this.input = draft.input;
    }

    /**
     * Whether the component may move to a better-scoring cluster. It may if its wish is new, if its last move failed,
     * or if it serves and has no unfinished move. It never may after its retries are used up, or while it is testing a
     * cluster after a missed service level.
     */
    boolean mayMove(ComponentSpec component, CopyDraft present) {
        if (draft.failures.isExhausted(component.name()) || SlowClusterFilter.isOnTrial(draft, component.name())) {
            return false;
        }
        return newWish(present) || failedMove(component.name(), present) || settled(component.name(), present);
    }

    boolean newWish(CopyDraft present) {
        return input.newGeneration() || present.generation() < input.wish().generation();
    }

    private boolean failedMove(String component, CopyDraft present) {
        String target = draft.target(component);
        return present.is(CopyState.Serving)
                && target != null
                && !draft.isTarget(present)
                && draft.failures.hasFailed(component, target);
    }

    private boolean settled(String component, CopyDraft present) {
        return present.is(CopyState.Serving)
                && draft.isConfirmed(present)
                && draft.copiesOf(component).stream().allMatch(c -> c == present || c.is(CopyState.Retired));
    }

    /**
     * Delays a move to a better cluster until the component's cooldown is over and the destination is below its limit
     * on simultaneous moves. Without this delay, a single price change could move all components at once. Moves for a
     * new wish are not delayed.
     */
    SelectionResult afterCooldown(ComponentSpec component, CopyDraft present, SelectionResult pick) {
        boolean waits = pick.kind() == SelectionResult.Kind.Offer && !newWish(present) && draft.isTarget(present);
        String destination = pick.cluster();
        if (!waits || destination == null) {
            return pick;
        }
        if (draft.triggers.hasPassed(cooldownEnd(component.name()))) {
            return draft.triggers.hasMovePermit(MoveReason.Offer, destination)
                    ? pick
                    : stay(present, pick, "others move first");
        }

        return stay(present, pick, "its cooldown is not over");
    }

    long cooldownEnd(String component) {
        return input.clocks().placedSince(component) + input.spec().cooldownSeconds() * 1_000_000_000L;
    }

    private static SelectionResult stay(CopyDraft present, SelectionResult offer, String why) {
        return new SelectionResult(SelectionResult.Kind.Stay, present.cluster, 0, why, Map.of(), offer.refused(), null);
    }
}
