package io.qonnect.planner.copies.data;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.PlanningContext;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.SelectionResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps components with persistent volume claims on the cluster that holds their data, because a copy on another
 * cluster would start empty. Such a component is not moved for a better score, a drain or a limit, and waits for a Lost
 * cluster to return. The component moves only if the application spec names other clusters, or if the cluster is
 * removed for good. Rationale: docs/decisions.md.
 */
public final class VolumePinningRule {
    private VolumePinningRule() {}

    /** Updates the cluster that holds the data of each component, which is where it last served. */
    public static void apply(DecisionDraft draft) {
        PlanningContext context = draft.input.facts();
        draft.forgetKept(kept -> context.forgotten(kept.cluster()));
        draft.homes.values().removeIf(context::forgotten);
        draft.homes
                .keySet()
                .removeIf(component ->
                        !isUndecided(draft, component) && !ComponentData.hasPinningClaims(draft, component));
        recordDataClusters(draft);
    }

    /**
     * Records the cluster of each serving copy with volume claims as the location of its component's data. This must
     * happen in the decision that gives the copy its claims, because the next application version may already list them
     * under another component.
     */
    public static void recordDataClusters(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (draft.isTarget(copy)
                    && (copy.is(CopyState.Serving) || wasLostBeforeItWasPinned(draft, copy))
                    && copy.claims
                    && (isUndecided(draft, copy.component)
                            ? !hasReplacedClaim(draft, copy)
                            : ComponentData.hasPinningClaims(draft, copy.component))
                    && !draft.input.facts().forgotten(copy.cluster)
                    && mayHoldData(draft, copy)) {
                draft.homes.put(copy.component, copy.cluster);
            }
        }
    }

    /** Whether a copy served with claims that only the newest wish pins, and its cluster is lost already. */
    private static boolean wasLostBeforeItWasPinned(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Stranded)
                && !draft.homes.containsKey(copy.component)
                && copy.before != null
                && !copy.before.claims()
                && ComponentData.hasClaimsThatNowPin(draft, copy);
    }

    /**
     * Whether it is still open if the newest application version will take effect for a component. That is so while the
     * version has no cluster scores, or if it gives one component volume claims from several clusters. Such a version
     * must not erase the recorded location of the data.
     */
    private static boolean isUndecided(DecisionDraft draft, String component) {
        return draft.input.waitsForSheet() || draft.heldUpByData.contains(component);
    }

    /**
     * Whether a newer version runs in another cluster with a volume claim of the same name as one of this copy's
     * claims. The newer claim then holds the current data, so this copy's cluster must not be recorded as the location
     * of the data.
     */
    private static boolean hasReplacedClaim(DecisionDraft draft, CopyDraft copy) {
        List<String> ids = draft.objects.of(copy).all();
        return draft.all().stream()
                .filter(other ->
                        other.state.runs() && other.generation > copy.generation && !other.cluster.equals(copy.cluster))
                .flatMap(other -> draft.objects.of(other).all().stream())
                .anyMatch(id -> ObjectIds.isClaim(id) && ids.contains(id));
    }

    /**
     * Whether a serving copy's cluster may be recorded as the location of the component's data. A copy that only starts
     * to serve in this step has no data yet, so it must not override a cluster to which the component is pinned.
     */
    private static boolean mayHoldData(DecisionDraft draft, CopyDraft copy) {
        boolean served = copy.before != null && copy.before.state() == CopyState.Serving;
        return served || ComponentData.dataCluster(draft, copy.component) == null;
    }

    /** Whether the component must wait, because it cannot start now in the cluster that holds its data. */
    public static boolean waits(DecisionDraft draft, String component) {
        PendingComponent pending = draft.pending.get(component);
        return ComponentData.isTied(draft, component) && pending != null && pending.has(PendingComponent.DATA_KEPT);
    }

    /**
     * Restricts the scores to the cluster {@code home}, so that no other cluster can be chosen. If {@code home} is
     * null, returns all scores.
     */
    public static ComponentScores scores(@Nullable String home, ComponentScores all) {
        if (home == null) {
            return all;
        }
        var candidates =
                all.candidates().stream().filter(c -> c.cluster().equals(home)).toList();
        var rejections =
                all.rejections().stream().filter(r -> r.cluster().equals(home)).toList();
        return new ComponentScores(all.component(), candidates, candidates.size(), Map.of(), rejections);
    }

    /**
     * Whether the cluster {@code home} may have been cut off the scores, which list only the best clusters. It then
     * appears neither as a candidate nor as rejected.
     */
    public static boolean isUnlisted(String home, ComponentScores all) {
        return all.feasible() > all.candidates().size()
                && all.candidates().stream().noneMatch(c -> c.cluster().equals(home))
                && all.rejections().stream().noneMatch(r -> r.cluster().equals(home));
    }

    /**
     * Returns the scores with all rejections removed. Used for a component that cannot leave its cluster, so that a
     * rejection of that cluster does not keep the newest application version from being applied there.
     */
    public static ComponentScores withoutRejections(ComponentScores scores) {
        return new ComponentScores(scores.component(), scores.candidates(), scores.feasible(), Map.of(), List.of());
    }

    /**
     * Returns the explanation for placing a component in the cluster that holds its data, where no scores are compared.
     */
    public static List<String> reasons(String component, String home) {
        return List.of(component + " -> " + home + ": its data is there, in its claims, so nothing is compared.");
    }

    /**
     * Records why a component stays in the cluster that holds its data, although the component should leave that
     * cluster or cannot run there.
     */
    public static void explain(DecisionDraft draft, ComponentScores scores, SelectionResult pick) {
        String name = scores.component();
        String home = ComponentData.dataCluster(draft, name);
        PendingComponent pending = draft.pending.get(name);
        boolean stays = pick.kind() == SelectionResult.Kind.Stuck || pick.kind() == SelectionResult.Kind.Nowhere;
        if (home == null || !stays || pending == null || pending.has(PendingComponent.REPEATEDLY_FAILED)) {
            return;
        }
        CopyDraft copy = draft.targetCopy(name);
        boolean runs = copy != null && copy.state.runs() && draft.hasHeartbeats(copy);
        draft.pending.put(
                name,
                new PendingComponent(
                        name,
                        Map.of(PendingComponent.DATA_KEPT, 1),
                        cause(draft, scores, pick, home) + "; the data of " + name + " is there, in its claims: it "
                                + (runs ? "stays" : "waits for " + home)
                                + ". To have it start elsewhere without its data, exclude " + home
                                + " under its clusterAffinity"));
    }

    private static String cause(DecisionDraft draft, ComponentScores scores, SelectionResult pick, String home) {
        String leaving = draft.input.facts().leaving(home);
        if (leaving != null) {
            return leaving;
        }
        if (!draft.input.facts().state(home).receivesHeartbeats()) {
            return home + " is " + draft.input.facts().state(home);
        }
        String excluded = ClusterSelector.exclusionReason(scores, home);
        return excluded == null ? pick.refused().getOrDefault(home, home + " cannot run it now") : excluded;
    }
}
