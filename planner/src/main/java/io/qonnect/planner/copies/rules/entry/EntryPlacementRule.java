package io.qonnect.planner.copies.rules.entry;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.EntryReachabilityCheck;
import io.qonnect.planner.selection.LeaveReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster of each entry (the Ingresses, routes and load balancers that users call). An entry has no pods,
 * so scores do not apply. The entry starts in the cluster of its backend pods, and then, depending on its policy,
 * either stays there or follows the pods. An entry that stays also ignores a drain and waits for a Lost cluster,
 * because its address cannot be recreated elsewhere.
 *
 * <p>If the wish restricts an entry's clusters, the scores place it instead, until it serves in an allowed cluster.
 */
public final class EntryPlacementRule {
    private EntryPlacementRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            EntrySpec entry = component.entry();
            if (entry != null && Entries.hasOwnPlacement(draft, component) && !draft.awaitsOperator(component.name())) {
                draft.clearPending(component.name());
                String parentComponent = entry.of();
                if (entry.policy() == EntrySpec.Policy.Follows && parentComponent != null) {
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
                && (copy == null
                        ? draft.input.facts().state(target).reachable()
                        : copy.state().runs());
    }

    private static @Nullable String servingCluster(DecisionDraft draft, String component) {
        return draft.copiesOf(component).stream()
                .filter(copy -> copy.is(CopyState.Serving) && draft.isReachable(copy))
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
        CopyDraft working = wanted != null && draft.failures.hasFailed(name, wanted)
                ? CurrentCopyFinder.fallback(draft, name, draft.copy(name, wanted))
                : null;
        if (working != null) {
            choose(draft, name, working.cluster, "it passes calls on, because it failed in " + wanted);
        } else if (wanted != null || !isPlaced(draft, name)) {
            choose(draft, name, wanted, "it follows " + parentComponent);
        }
        if (working != null || draft.isPending(parentComponent)) {
            explainKept(draft, name);
        }
    }

    /**
     * Whether an entry must delay its move until its backend pods serve in their new cluster. By waiting, the entry
     * keeps its address if the move of the pods is abandoned.
     *
     * <p>The entry does not wait if the old cluster has no network path to the new cluster, because the new pods may
     * need to call the entry's Services. That exception does not apply if the entry has a Draining copy in the new
     * cluster, because that copy would serve again before the pods are ready.
     */
    private static boolean waitsForPods(
            DecisionDraft draft, String name, String parentComponent, String from, String to) {
        return !draft.hasCopy(parentComponent, to, CopyState.Serving)
                && (EntryReachabilityCheck.reaches(draft, name, from, parentComponent, to)
                        || draft.hasCopy(name, to, CopyState.Draining));
    }

    /**
     * Records the cluster of an entry. A null cluster means that its backend pods have none yet, and makes the entry
     * Pending.
     */
    private static void choose(DecisionDraft draft, String name, @Nullable String cluster, String why) {
        if (cluster == null) {
            draft.removeChoice(name);
            draft.markPending(new PendingComponent(name, Map.of(), name + " waits until its pods have a cluster."));
        } else if (!cluster.equals(draft.target(name))) {
            String reason = name + " -> " + cluster + ": " + why;
            draft.chooseCluster(name, cluster, 0, List.of(reason + "."));
            if (!draft.hasCause()) {
                draft.addCause(
                        draft.input.newGeneration() ? DecisionCause.WishChanged : DecisionCause.CopyReported, reason);
            }
        }
    }

    /** Records why an entry keeps a cluster that is drained or Lost. */
    private static void explainKept(DecisionDraft draft, String name) {
        CopyDraft copy = draft.targetCopy(name);
        if (copy == null) {
            return;
        }
        boolean lost = copy.is(CopyState.Stranded);
        Optional<String> cause = lost
                ? Optional.of(copy.cluster + " is lost")
                : draft.input.facts().leaving(copy.cluster).map(LeaveReason::text);
        if (cause.isPresent()) {
            draft.allowStay(name);
            String message = cause.get() + "; " + name + " has the address that users know there: it "
                    + (lost ? "waits for " + copy.cluster : "stays")
                    + ". To give it a new address, name another cluster for the entry";
            draft.markPending(name, PendingComponent.DATA_KEPT, message);
        }
    }
}
