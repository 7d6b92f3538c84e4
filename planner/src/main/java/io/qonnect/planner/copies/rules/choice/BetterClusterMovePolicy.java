package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.SlotMoveGate;
import io.qonnect.planner.copies.input.MoveReason;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.selection.SelectionResult;
import java.util.HashSet;
import java.util.Set;

/** Decides whether a component may move to a better-scoring cluster, and when. */
final class BetterClusterMovePolicy {
    private final DecisionDraft draft;
    private final PlanningInput input;

    /** Components of which a slot waits to take an offer. Their better placed slots must not take that offer first. */
    private final Set<String> awaitOffer = new HashSet<>();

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
        if (draft.failures.isExhausted(component.name())
                || SlowClusterFilter.isOnTrial(draft, component.name())
                || !SlotMoveGate.allowsOffer(draft, present.slot())
                || awaitOffer.contains(component.name())) {
            return false;
        }
        return newWish(draft, present) || failedMove(present) || settled(present);
    }

    /** Whether the application has changed since the copy's cluster was chosen. */
    static boolean newWish(DecisionDraft draft, CopyDraft present) {
        return draft.input.newGeneration() || draft.isOutdated(present);
    }

    private boolean failedMove(CopyDraft present) {
        String target = draft.target(present.slot());
        return present.is(CopyState.Serving)
                && target != null
                && !draft.isTarget(present)
                && draft.failures.hasFailed(present.component, target);
    }

    private boolean settled(CopyDraft present) {
        return present.is(CopyState.Serving)
                && draft.isConfirmed(present)
                && draft.copiesOf(present.slot()).stream().allMatch(c -> c == present || c.is(CopyState.Retired));
    }

    /**
     * Delays a move to a better cluster until the component's cooldown is over and the destination is below its limit
     * on simultaneous moves. Without this delay, a single price change could move all components at once. Moves for a
     * new wish are not delayed.
     */
    SelectionResult afterCooldown(CopyDraft present, SelectionResult pick) {
        boolean waits =
                pick.kind() == SelectionResult.Kind.Offer && !newWish(draft, present) && draft.isTarget(present);
        String destination = pick.cluster();
        if (!waits || destination == null) {
            return pick;
        }
        if (draft.triggers.hasPassed(cooldownEnd(present.slot()))) {
            return draft.triggers.hasMovePermit(MoveReason.Offer, destination)
                    ? pick
                    : stay(present, pick, "others move first");
        }

        return stay(present, pick, "its cooldown is not over");
    }

    long cooldownEnd(Slot slot) {
        return input.clocks().placedSince(slot) + input.spec().cooldownSeconds() * 1_000_000_000L;
    }

    private SelectionResult stay(CopyDraft present, SelectionResult offer, String why) {
        awaitOffer.add(present.component);
        return SelectionResult.remaining(SelectionResult.Kind.Stay, present.cluster, 0, why, offer.refused());
    }
}
