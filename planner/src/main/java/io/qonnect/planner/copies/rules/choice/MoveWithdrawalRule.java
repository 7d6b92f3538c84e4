package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.MoveHold;
import java.util.List;

/**
 * Withdraws a move whose old copy has got a {@link MoveHold} since the move began, as when somebody pauses the
 * application. A move whose new copy serves already goes on.
 */
public final class MoveWithdrawalRule {
    private MoveWithdrawalRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft old : draft.all()) {
            if (old.is(CopyState.Serving) && draft.isReachable(old) && canWithdraw(draft, old)) {
                MoveHold.of(draft, old).filter(MoveHold::withdrawsMove).ifPresent(hold -> withdraw(draft, old, hold));
            }
        }
    }

    /** Whether the component's new copy has not begun to serve, and has no objects that only it has. */
    private static boolean canWithdraw(DecisionDraft draft, CopyDraft old) {
        CopyDraft target = draft.targetCopy(old.slot());
        return target != null
                && target.is(CopyState.Preparing)
                && target.before != null
                && draft.objects.of(target).inherited().isEmpty()
                && !draft.failures.hasFailed(old.component, old.cluster);
    }

    private static void withdraw(DecisionDraft draft, CopyDraft old, MoveHold hold) {
        String why = old.component + " -> " + old.cluster + ": " + hold.cause() + ", so its move is withdrawn";
        draft.chooseCluster(old.slot(), old.cluster, 0, List.of(why + "."));
        draft.addCause(DecisionCause.CopyReported, why);
    }
}
