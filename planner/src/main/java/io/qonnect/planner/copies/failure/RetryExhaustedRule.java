package io.qonnect.planner.copies.failure;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.selection.SelectionResult;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stops trying further clusters for components that failed on so many clusters that the component itself is probably at
 * fault. A serving copy is kept, even in a cluster that it should leave. If no copy serves, one copy is kept running,
 * and is moved only if it cannot stay in its cluster.
 */
public final class RetryExhaustedRule {
    private RetryExhaustedRule() {}

    /**
     * Whether a component that has used up its placement attempts keeps this serving copy, although another cluster is
     * preferred. The copy is kept if an earlier decision already stopped the retries, or if the move away from this
     * copy has just failed. Failures from before the copy began to serve do not prevent a move.
     */
    public static boolean staysWhereItServes(DecisionDraft draft, CopyDraft present) {
        return present.is(CopyState.Serving)
                && draft.exhausted(present.component)
                && (draft.abandonedPending(present.component) != null || !draft.isTarget(present));
    }

    /**
     * Marks a component that has used up its retries as Pending, with its failures as the reason. The mark stays until
     * the component serves the newest application version in an allowed cluster.
     */
    public static void explain(DecisionDraft draft, String component, SelectionResult pick) {
        if (!draft.exhausted(component)) {
            return;
        }
        switch (pick.kind()) {
            case Nowhere -> {} // no copy runs, and the reason is recorded already
            case Place, Leave -> draft.pending.put(component, pending(draft, component, pick.cluster()));
            case Stuck -> repeatEarlier(draft, component);
            case Stay, Offer -> {
                if (!runsNewest(draft, component)) {
                    repeatEarlier(draft, component);
                }
            }
        }
    }

    private static boolean runsNewest(DecisionDraft draft, String component) {
        CopyDraft target = draft.targetCopy(component);
        return target != null
                && target.is(CopyState.Serving)
                && target.generation == draft.input.wish().generation();
    }

    /**
     * Carries the Pending record over to the next decision, or creates one. From this record, later planning steps and
     * leaders know that the retries have stopped.
     */
    private static void repeatEarlier(DecisionDraft draft, String component) {
        PendingComponent earlier = draft.abandonedPending(component);
        draft.pending.put(component, earlier != null ? earlier : pending(draft, component, null));
    }

    /**
     * Creates the Pending record of a component that is given up.
     *
     * @param started cluster on which the component was started last, because no copy served; null = nothing was
     *     started
     */
    private static PendingComponent pending(DecisionDraft draft, String component, @Nullable String started) {
        Map<String, String> failures = draft.failuresOf(component);
        PendingComponent earlier = draft.abandonedPending(component);
        int before = earlier == null ? 0 : earlier.reasons().getOrDefault(PendingComponent.REPEATEDLY_FAILED, 0);
        int times = Math.max(before, failures.size());
        String text = component + " failed " + (times == 1 ? "" : times + " times ") + "and is left alone"
                + (started == null ? "" : " in " + started) + " until its wish changes"
                + (failures.isEmpty() ? "" : ": " + String.join("; ", failures.values()));
        return new PendingComponent(component, Map.of(PendingComponent.REPEATEDLY_FAILED, times), text);
    }
}
