package io.qonnect.planner.copies.entry;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntryPointSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.planner.copies.choice.ClusterChoiceRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.CurrentCopyFinder;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster of each entry point (the Ingresses, routes and load balancers that users call). An entry point
 * has no pods, so scores do not apply. The entry point starts in the cluster of its backend pods, and then, depending
 * on its policy, either stays there or follows the pods. An entry point that stays also ignores a drain and waits for a
 * Lost cluster, because its address cannot be recreated elsewhere.
 *
 * <p>If the application spec restricts an entry point's clusters, {@link ClusterChoiceRule} places it instead, until it
 * serves in an allowed cluster.
 */
public final class EntryPointPlacementRule {
    private EntryPointPlacementRule() {}

    /**
     * Whether the component is an entry point that this rule places, so that {@link ClusterChoiceRule} must skip it.
     * That is so if it belongs to a backend component and has no cluster affinity, or if it already serves in an
     * allowed cluster.
     */
    public static boolean decides(DecisionDraft draft, ComponentSpec component) {
        EntryPointSpec entry = component.entry();
        if (entry == null) {
            return false;
        }
        // The limit of a tenant is no choice of a cluster: it only moves an entry that lies outside the limit.
        String target = draft.target(component.name());
        if (entry.of() != null
                && component.affinity().asWritten().equals(ClusterAffinity.ANY)
                && (target == null || component.affinity().allows(target))) {
            return true;
        }
        CopyDraft copy = draft.targetCopy(component.name());
        return copy != null
                && (copy.is(CopyState.Serving) || copy.is(CopyState.Stranded))
                && component.affinity().allows(copy.cluster)
                && !draft.input.facts().forgotten(copy.cluster);
    }

    /** Whether a copy is an entry point that keeps its address, even while its cluster is Lost. */
    public static boolean isKept(DecisionDraft draft, CopyDraft copy) {
        return draft.isTarget(copy)
                && !draft.input.facts().forgotten(copy.cluster)
                && draft.input
                        .spec()
                        .component(copy.component)
                        .filter(c -> decides(draft, c))
                        .isPresent();
    }

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            EntryPointSpec entry = component.entry();
            if (entry != null && decides(draft, component)) {
                draft.pending.remove(component.name());
                String parentComponent = entry.of();
                if (entry.policy() == EntryPointSpec.Policy.Follows && parentComponent != null) {
                    follow(draft, component.name(), parentComponent);
                } else {
                    stay(draft, component.name(), parentComponent);
                }
            }
        }
    }

    private static void stay(DecisionDraft draft, String name, @Nullable String parentComponent) {
        if (isPlaced(draft, name)) {
            explainKept(draft, name);
        } else if (parentComponent != null) {
            String cluster = servingCluster(draft, parentComponent);
            choose(
                    draft,
                    name,
                    cluster == null ? draft.target(parentComponent) : cluster,
                    "it starts beside " + parentComponent + ", and stays");
        }
    }

    private static boolean isPlaced(DecisionDraft draft, String name) {
        String target = draft.target(name);
        CopyDraft copy = draft.targetCopy(name);
        return target != null
                && !draft.input.facts().forgotten(target)
                && (copy == null ? draft.input.facts().state(target).reachable() : copy.state.runs());
    }

    private static @Nullable String servingCluster(DecisionDraft draft, String component) {
        return draft.copiesOf(component).stream()
                .filter(copy -> copy.is(CopyState.Serving) && draft.reachable(copy))
                .map(copy -> copy.cluster)
                .findFirst()
                .orElse(null);
    }

    private static void follow(DecisionDraft draft, String name, String parentComponent) {
        String wanted = draft.target(parentComponent);
        String present = servingCluster(draft, name);
        if (wanted != null
                && present != null
                && !present.equals(wanted)
                && waitsForPods(draft, name, parentComponent, present, wanted)) {
            choose(draft, name, present, "it passes calls on until " + parentComponent + " serves in " + wanted);
            return;
        }
        CopyDraft working = wanted != null && draft.failuresOf(name).containsKey(wanted)
                ? CurrentCopyFinder.fallback(draft, name, draft.copy(name, wanted))
                : null;
        if (working != null) {
            choose(draft, name, working.cluster, "it passes calls on, because it failed in " + wanted);
        } else if (wanted != null || !isPlaced(draft, name)) {
            choose(draft, name, wanted, "it follows " + parentComponent);
        }
        if (working != null || draft.pending.containsKey(parentComponent)) {
            explainKept(draft, name);
        }
    }

    /**
     * Whether an entry point must delay its move until its backend pods serve in their new cluster. By waiting, the
     * entry point keeps its address if the move of the pods is abandoned.
     *
     * <p>The entry point does not wait if the old cluster has no network path to the new cluster, because the new pods
     * may need to call the entry point's Services. That exception does not apply if the entry point has a Draining copy
     * in the new cluster, because that copy would serve again before the pods are ready.
     */
    private static boolean waitsForPods(
            DecisionDraft draft, String name, String parentComponent, String from, String to) {
        return !is(draft.copy(parentComponent, to), CopyState.Serving)
                && (EntryPointReachabilityCheck.reaches(draft, name, from, parentComponent, to)
                        || is(draft.copy(name, to), CopyState.Draining));
    }

    private static boolean is(@Nullable CopyDraft copy, CopyState state) {
        return copy != null && copy.is(state);
    }

    /**
     * Records the cluster of an entry point. A null cluster means that its backend pods have none yet, and makes the
     * entry point Pending.
     */
    private static void choose(DecisionDraft draft, String name, @Nullable String cluster, String why) {
        if (cluster == null) {
            draft.choices.remove(name);
            draft.pending.put(
                    name, new PendingComponent(name, Map.of(), name + " waits until its pods have a cluster."));
        } else if (!cluster.equals(draft.target(name))) {
            String reason = name + " -> " + cluster + ": " + why;
            draft.chooseCluster(name, cluster, 0, List.of(reason + "."));
            if (draft.causes().isEmpty()) {
                draft.addCause(
                        draft.input.newGeneration() ? DecisionCause.WishChanged : DecisionCause.CopyReported, reason);
            }
        }
    }

    /** Records why an entry point keeps a cluster that is drained or Lost. */
    private static void explainKept(DecisionDraft draft, String name) {
        CopyDraft copy = draft.targetCopy(name);
        if (copy == null) {
            return;
        }
        boolean lost = copy.is(CopyState.Stranded);
        String cause = lost ? copy.cluster + " is Lost" : draft.input.facts().leaving(copy.cluster);
        if (cause != null) {
            draft.allowStay(name);
            String message = cause + "; " + name + " has the address that users know there: it "
                    + (lost ? "waits for " + copy.cluster : "stays")
                    + ". To give it a new address, name another cluster for the entry";
            draft.pending.put(name, new PendingComponent(name, Map.of(PendingComponent.DATA_KEPT, 1), message));
        }
    }

    /**
     * Whether a new copy may replace a working copy. A copy of an entry point with the policy Follows must wait until
     * its backend pods serve in the copy's cluster.
     */
    public static boolean mayTakeOver(DecisionDraft draft, CopyDraft copy) {
        EntryPointSpec entry = draft.input
                .spec()
                .component(copy.component)
                .map(ComponentSpec::entry)
                .orElse(null);
        if (entry == null || entry.policy() != EntryPointSpec.Policy.Follows || entry.of() == null) {
            return true;
        }
        return is(draft.copy(entry.of(), copy.cluster), CopyState.Serving);
    }
}
