package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import java.util.List;

/**
 * Keeps components with persistent volume claims on the cluster that holds their data, because a copy on another
 * cluster would start empty. Such a component is not moved for a better score, a drain or a limit, and waits for a Lost
 * cluster to return. The component moves only if the wish names other clusters, or if the cluster is removed for good.
 * Rationale: docs/development/decisions.md.
 */
public final class VolumePinningRule {
    private VolumePinningRule() {}

    /**
     * Records the cluster of each serving copy with volume claims as the location of its component's data. This must
     * happen in the decision that gives the copy its claims, because the next wish may already list them under another
     * component.
     */
    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (draft.isTarget(copy)
                    && (copy.is(CopyState.Serving) || wasLostBeforeItWasPinned(draft, copy))
                    && copy.claims()
                    && ComponentData.canTie(draft, copy)
                    && (ComponentData.isUndecided(draft, copy.component)
                            ? !hasReplacedClaim(draft, copy)
                            : ComponentData.hasPinningClaims(draft, copy.component))
                    && !draft.input.facts().forgotten(copy.cluster)
                    && mayHoldData(draft, copy)) {
                draft.data.setHome(copy.component, copy.cluster);
            }
        }
    }

    /** Whether a copy served with claims that only the newest wish pins, and its cluster is lost already. */
    private static boolean wasLostBeforeItWasPinned(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Stranded)
                && !draft.data.hasHome(copy.component)
                && copy.before != null
                && !copy.before.claims()
                && ComponentData.hasClaimsThatNowPin(draft, copy);
    }

    /**
     * Whether a newer version runs in another cluster with a volume claim of the same name as one of this copy's
     * claims. The newer claim then holds the current data, so this copy's cluster must not be recorded as the location
     * of the data.
     */
    private static boolean hasReplacedClaim(DecisionDraft draft, CopyDraft copy) {
        List<String> ids = draft.objects.of(copy).all();
        return draft.all().stream()
                .filter(other -> other.state().runs()
                        && other.generation() > copy.generation()
                        && !other.cluster.equals(copy.cluster))
                .flatMap(other -> draft.objects.of(other).all().stream())
                .anyMatch(id -> ObjectIds.isClaim(id) && ids.contains(id));
    }

    /**
     * Whether a serving copy's cluster may be recorded as the location of the component's data. A copy that only starts
     * to serve in this step has no data yet, so it must not override a cluster to which the component is pinned.
     */
    private static boolean mayHoldData(DecisionDraft draft, CopyDraft copy) {
        boolean served = copy.before != null && copy.before.state() == CopyState.Serving;
        String home = ComponentData.dataCluster(draft, copy.component);
        return served || home == null || isGivenUp(draft, copy.component, home);
    }

    /** Whether a version without {@code data} has left a home that is still excluded. Adding {@code data} must not undo a start that has succeeded. */
    private static boolean isGivenUp(DecisionDraft draft, String name, String home) {
        return !draft.data.hasStatus(name)
                && draft.input
                        .spec()
                        .component(name)
                        .filter(component -> component.data() != null && !ComponentData.wantsDataIn(component, home))
                        .isPresent();
    }
}
