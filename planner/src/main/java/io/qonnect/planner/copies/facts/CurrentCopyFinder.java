package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.qos.explain.PlacementExplainer;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the copy that represents a component's current placement when its cluster is chosen. */
public final class CurrentCopyFinder {
    private CurrentCopyFinder() {}

    /**
     * Returns the Serving or Preparing copy in the component's chosen cluster. If there is none, or it failed to start,
     * returns the {@link #fallback} instead. Without a fallback, the failed copy is returned only if no other cluster
     * will be tried; otherwise the result is null.
     */
    public static @Nullable CopyDraft of(DecisionDraft draft, Slot slot) {
        CopyDraft target = draft.targetCopy(slot);
        boolean runs = target != null && (target.is(CopyState.Serving) || target.is(CopyState.Preparing));
        boolean failed = target != null
                && target.is(CopyState.Preparing)
                && draft.failures.hasFailed(slot.component(), target.cluster);
        if (runs && !failed) {
            return target;
        }
        CopyDraft fallback = fallback(draft, slot, target);
        if (fallback != null) {
            return fallback;
        }
        return runs && draft.failures.isExhausted(slot.component()) ? target : null;
    }

    /**
     * Returns a Serving or Draining copy in a reachable cluster that can be used instead of {@code excluded}; null =
     * none. Prefers a copy that is not failing, then a Serving one, then the newest wish.
     */
    public static @Nullable CopyDraft fallback(DecisionDraft draft, Slot slot, @Nullable CopyDraft excluded) {
        Optional<CopyDraft> best = draft.copiesOf(slot).stream()
                .filter(c -> c != excluded && draft.isReachable(c) && ComponentData.hasData(draft, c))
                .filter(c -> c.is(CopyState.Serving) || c.is(CopyState.Draining))
                .max(Comparator.comparing((CopyDraft c) -> !draft.isFailing(c))
                        .thenComparing(c -> c.is(CopyState.Serving))
                        .thenComparingLong(c -> c.generation())
                        .thenComparing(c -> c.cluster, Comparator.reverseOrder()));
        return best.orElse(null);
    }

    /**
     * Whether a component has a Preparing copy in its chosen cluster, and that cluster is reachable. If no other
     * cluster can take the component, this copy keeps running even after it failed: it may recover, and operators can
     * inspect it.
     */
    public static boolean isLastResort(DecisionDraft draft, Slot slot) {
        CopyDraft target = draft.targetCopy(slot);
        return target != null && target.is(CopyState.Preparing) && draft.isReachable(target);
    }

    /** Explains why a component goes back to a copy that still runs. Call this before that choice is recorded. */
    public static String stillRuns(DecisionDraft draft, CopyDraft copy) {
        String left = draft.target(copy.slot());
        return PlacementExplainer.head(copy.component, copy.cluster)
                + (left == null || left.equals(copy.cluster)
                        ? "it still runs there."
                        : "it still runs there, and " + whyGone(draft, copy.component, left) + ".");
    }

    /** Says why the cluster that was chosen for a component has no copy that counts, in a clause that names it. */
    public static String whyGone(DecisionDraft draft, String component, String cluster) {
        if (!draft.input.facts().state(cluster).reachable()) {
            return cluster + " is lost";
        }
        if (draft.failures.hasFailed(component, cluster)) {
            return "it failed in " + cluster;
        }
        return draft.input.facts().leaving(cluster).map(LeaveReason::text).orElse("it no longer runs in " + cluster);
    }

    /**
     * Whether a component that has used up its placement attempts keeps this serving copy, although another cluster is
     * preferred. The copy is kept if an earlier decision already stopped the retries, or if the move away from this
     * copy has just failed. Failures from before the copy began to serve do not prevent a move.
     */
    public static boolean staysWhereItServes(DecisionDraft draft, CopyDraft present) {
        return present.is(CopyState.Serving)
                && draft.failures.isExhausted(present.component)
                && (draft.failures.abandonment(present.slot()) != null || !draft.isTarget(present));
    }
}
