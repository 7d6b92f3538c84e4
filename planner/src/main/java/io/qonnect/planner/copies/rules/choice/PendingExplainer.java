package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.facts.Fences;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.planner.selection.SelectionResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says why a component is Pending when the lack of a fitting cluster is not the whole reason: its attempts are used up,
 * its data or a hold keeps it, or an old copy may still run.
 */
final class PendingExplainer {
    private PendingExplainer() {}

    /** Replaces the reason that the choice of a cluster has recorded, if a more specific one applies. */
    static void explain(DecisionDraft draft, ComponentToPlace open, SelectionResult pick) {
        explainExhaustion(draft, open.slot(), pick);
        explainData(draft, open.scores(), pick);
        explainRestriction(draft, open, pick);
    }

    /** Marks a component that must never run twice as Pending, if one of its old copies may not stop soon. */
    static void explainFence(DecisionDraft draft, Slot slot, List<CopyDraft> awaited) {
        PendingComponent earlier = draft.pending(slot);
        if (earlier != null
                && Stream.of(PendingReason.FENCE_AWAITED, PendingReason.IN_FORCE, PendingReason.PAUSED)
                        .anyMatch(earlier::has)) {
            draft.clearPending(slot);
        }
        awaited.stream()
                .flatMap(copy -> Fences.longWait(draft, copy).stream())
                .findFirst()
                .ifPresent(why -> draft.markPending(slot, PendingReason.FENCE_AWAITED, why));
    }

    /**
     * Marks a component that has used up its retries as Pending, with its failures as the reason. The mark stays until
     * the component serves the newest wish in an allowed cluster.
     */
    private static void explainExhaustion(DecisionDraft draft, Slot slot, SelectionResult pick) {
        if (!draft.failures.isExhausted(slot.component())) {
            return;
        }
        switch (pick.kind()) {
            case Nowhere -> {} // no copy runs, and the reason is recorded already
            case Place, Leave -> draft.markPending(pending(draft, slot, pick.cluster()));
            case Stuck -> repeatEarlier(draft, slot);
            case Stay, Offer -> {
                if (!runsNewest(draft, slot)) {
                    repeatEarlier(draft, slot);
                }
            }
        }
    }

    private static boolean runsNewest(DecisionDraft draft, Slot slot) {
        CopyDraft target = draft.targetCopy(slot);
        return target != null && target.is(CopyState.Serving) && !draft.isOutdated(target);
    }

    /**
     * Carries the Pending record over to the next decision, or creates one. From this record, later planning steps and
     * leads know that the retries have stopped.
     */
    private static void repeatEarlier(DecisionDraft draft, Slot slot) {
        PendingComponent earlier = draft.failures.abandonment(slot);
        draft.markPending(earlier != null ? earlier : pending(draft, slot, null));
    }

    /**
     * Creates the Pending record of a component that is given up.
     *
     * @param started cluster on which the component was started last, because no copy served; null = nothing was
     *     started
     */
    private static PendingComponent pending(DecisionDraft draft, Slot slot, @Nullable String started) {
        Map<String, String> failures = draft.failures.messagesOf(slot.component());
        PendingComponent earlier = draft.failures.abandonment(slot);
        int before = earlier == null ? 0 : earlier.reasons().getOrDefault(PendingReason.REPEATEDLY_FAILED.code(), 0);
        int times = Math.max(before, failures.size());
        String text =
                SlotSet.describe(draft, slot) + " failed " + (times == 1 ? "" : times + " times ") + "and is left alone"
                        + (started == null ? "" : " in " + started) + " until its spec changes"
                        + (failures.isEmpty() ? "" : ": " + String.join("; ", failures.values()));
        return PendingComponent.of(slot, Map.of(PendingReason.REPEATEDLY_FAILED.code(), times), text);
    }

    /**
     * Records why a component stays in the cluster that holds its data, although the component should leave that
     * cluster or cannot run there.
     */
    private static void explainData(DecisionDraft draft, ComponentScores scores, SelectionResult pick) {
        String name = scores.component();
        String home = ComponentData.dataCluster(draft, name);
        PendingComponent pending = draft.pending(Slot.first(name));
        boolean stays = pick.kind() == SelectionResult.Kind.Stuck || pick.kind() == SelectionResult.Kind.Nowhere;
        if (home == null || !stays || pending == null || pending.has(PendingReason.REPEATEDLY_FAILED)) {
            return;
        }
        CopyDraft copy = draft.targetCopy(Slot.first(name));
        boolean runs = copy != null && copy.state().runs() && draft.hasHeartbeats(copy);
        draft.markPending(
                Slot.first(name),
                PendingReason.DATA_KEPT,
                causeAtHome(draft, scores, pick, home) + "; the data of " + name + " is there, in its PVCs: it "
                        + (runs ? "stays" : "waits for " + home)
                        + (DataMoves.settings(draft, name).isPresent()
                                ? ". Its data can move only while it runs there"
                                : ". To have it start elsewhere without its data, exclude " + home
                                        + " under its clusterAffinity"));
    }

    private static String causeAtHome(DecisionDraft draft, ComponentScores scores, SelectionResult pick, String home) {
        ClusterState state = draft.input.facts().state(home);
        return draft.input
                .facts()
                .leaving(home)
                .map(LeaveReason::text)
                .or(() -> state.receivesHeartbeats()
                        ? ClusterSelector.exclusion(scores, home).map(LeaveReason::text)
                        : Optional.of(state.describe(home)))
                .orElseGet(() -> pick.refused().getOrDefault(home, home + " cannot run it now"));
    }

    /** Records the hold or the shared claim for which a component cannot go where it should. */
    private static void explainRestriction(DecisionDraft draft, ComponentToPlace open, SelectionResult pick) {
        String name = open.component().name();
        PendingComponent pending = draft.pending(open.slot());
        if (pending == null
                || draft.failures.isExhausted(name)
                || (pick.kind() != SelectionResult.Kind.Stuck && pick.kind() != SelectionResult.Kind.Nowhere)) {
            return;
        }
        CopyDraft present = open.present();
        Optional<MoveHold> hold = MoveHold.of(draft, present);
        if (present != null && hold.isPresent()) {
            String message = causeToLeave(draft, open, present.cluster) + name + " stays in " + present.cluster + " "
                    + hold.get().duration();
            draft.markPending(open.slot(), hold.get().reason(), message);
        } else {
            SharedClaims.partnerOf(draft, name).ifPresent(partner -> {
                String refusal = pick.refused().get(partner.cluster());
                String cause = causeToLeave(draft, open, partner.cluster());
                String message = (cause.isEmpty() && refusal != null ? refusal + "; " : cause) + partner.describe(name)
                        + ", so it can run only there";
                draft.markPending(open.slot(), PendingReason.DATA_KEPT, message);
            });
        }
    }

    /** Returns why a component should not be in a cluster, as the beginning of a message; empty = no known cause. */
    private static String causeToLeave(DecisionDraft draft, ComponentToPlace open, String cluster) {
        return draft.input
                .facts()
                .leaving(cluster)
                .or(() -> ClusterSelector.exclusion(open.scores(), cluster))
                .map(cause -> cause.text() + "; ")
                .orElse("");
    }
}
