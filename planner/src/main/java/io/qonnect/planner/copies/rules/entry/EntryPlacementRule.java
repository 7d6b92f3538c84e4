package io.qonnect.planner.copies.rules.entry;

import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.EntryReachabilityCheck;
import io.qonnect.planner.copies.facts.SlotSet;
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
        for (Slot slot : draft.slots.numbered()) {
            EntrySpec entry = draft.slots.spec(slot).entry();
            if (entry != null && Entries.hasOwnPlacement(draft, slot) && !draft.awaitsOperator(slot.component())) {
                draft.clearPending(slot);
                Slot pods = entry.of() == null ? null : slot.of(entry.of());
                if (entry.policy() == EntrySpec.Policy.Follows && pods != null) {
                    follow(draft, slot, pods);
                } else {
                    stay(draft, slot, pods);
                }
            }
        }
    }

    private static void stay(DecisionDraft draft, Slot slot, @Nullable Slot pods) {
        if (isPlaced(draft, slot)) {
            explainKept(draft, slot);
        } else if (pods != null) {
            String cluster = servingCluster(draft, pods);
            choose(
                    draft,
                    slot,
                    cluster == null ? draft.target(pods) : cluster,
                    "it starts beside " + pods.component() + ", and stays");
        }
    }

    private static boolean isPlaced(DecisionDraft draft, Slot slot) {
        String target = draft.target(slot);
        CopyDraft copy = draft.targetCopy(slot);
        return target != null
                && !draft.input.facts().forgotten(target)
                && (copy == null
                        ? draft.input.facts().state(target).reachable()
                        : copy.state().runs());
    }

    private static @Nullable String servingCluster(DecisionDraft draft, Slot slot) {
        return draft.copiesOf(slot).stream()
                .filter(copy -> copy.is(CopyState.Serving) && draft.isReachable(copy))
                .map(copy -> copy.cluster)
                .findFirst()
                .orElse(null);
    }

    private static void follow(DecisionDraft draft, Slot slot, Slot pods) {
        String wanted = draft.target(pods);
        String present = servingCluster(draft, slot);
        if (wanted != null
                && present != null
                && !present.equals(wanted)
                && waitsForPods(draft, slot, pods, present, wanted)) {
            choose(draft, slot, present, "it passes calls on until " + pods.component() + " serves in " + wanted);
            return;
        }
        CopyDraft working = wanted != null && draft.failures.hasFailed(slot.component(), wanted)
                ? CurrentCopyFinder.fallback(draft, slot, draft.copy(slot.component(), wanted))
                : null;
        if (working != null) {
            choose(draft, slot, working.cluster, "it passes calls on, because it failed in " + wanted);
        } else if (wanted != null || !isPlaced(draft, slot)) {
            choose(draft, slot, wanted, "it follows " + pods.component());
        }
        if (working != null || (draft.isPending(pods) && !DataMoves.isStopped(draft, pods.component()))) {
            explainKept(draft, slot);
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
    private static boolean waitsForPods(DecisionDraft draft, Slot slot, Slot pods, String from, String to) {
        return !draft.hasCopy(pods.component(), to, CopyState.Serving)
                && (EntryReachabilityCheck.reaches(draft, slot.component(), from, pods.component(), to)
                        || draft.hasCopy(slot.component(), to, CopyState.Draining));
    }

    /**
     * Records the cluster of an entry. A null cluster means that its backend pods have none yet, and makes the entry
     * Pending.
     */
    private static void choose(DecisionDraft draft, Slot slot, @Nullable String cluster, String why) {
        if (cluster == null) {
            draft.removeChoice(slot);
            draft.markPending(
                    PendingComponent.of(slot, Map.of(), slot.component() + " waits until its pods have a cluster."));
        } else if (!SlotSet.chosenClusters(draft, slot.component()).contains(cluster)) {
            String reason = slot.component() + " -> " + cluster + ": " + why;
            draft.chooseCluster(slot, cluster, 0, List.of(reason + "."));
            if (!draft.hasCause()) {
                draft.addCause(
                        draft.input.newGeneration() ? DecisionCause.WishChanged : DecisionCause.CopyReported, reason);
            }
        }
    }

    /** Records why an entry keeps a cluster that is drained or Lost. */
    private static void explainKept(DecisionDraft draft, Slot slot) {
        CopyDraft copy = draft.targetCopy(slot);
        if (copy == null) {
            return;
        }
        boolean lost = copy.is(CopyState.Stranded);
        Optional<String> cause = lost
                ? Optional.of(copy.cluster + " is lost")
                : draft.input.facts().leaving(copy.cluster).map(LeaveReason::text);
        if (cause.isPresent()) {
            draft.allowStay(slot);
            String message = cause.get() + "; " + slot.component() + " has the address that users know there: it "
                    + (lost ? "waits for " + copy.cluster : "stays")
                    + ". To give it a new address, name another cluster for the entry";
            draft.markPending(slot, PendingReason.DATA_KEPT, message);
        }
    }
}
