package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ServiceLevelMoveRequest;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.EntryReachabilityCheck;
import io.qonnect.planner.copies.facts.Fences;
import io.qonnect.planner.copies.facts.MeshPlacement;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.facts.SlotConnections;
import io.qonnect.planner.copies.facts.SlotMoveGate;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.copies.facts.WithheldSecrets;
import io.qonnect.planner.copies.input.MoveReason;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.FailedPlacementAttempts;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.planner.selection.RemainingCapacity;
import io.qonnect.planner.selection.SelectionResult;
import io.qonnect.qos.filter.RejectionCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster of one component. A component keeps its chosen cluster while a copy runs there. If that copy is
 * lost, stopped or failed, the component gets the next best candidate, or the cluster of another copy that still runs.
 */
final class ComponentClusterChooser {
    private final DecisionDraft draft;
    private final PlanningInput input;
    private final ScoreSheet sheet;
    private final RemainingCapacity remainingCapacity;
    private final BetterClusterMovePolicy offerPolicy;

    /**
     * Slots that stay in a draining cluster for now, because a sibling moves or their destination has reached its limit on simultaneous moves.
     */
    private final Set<Slot> awaitMovePermit = new HashSet<>();

    ComponentClusterChooser(DecisionDraft draft, ScoreSheet sheet) {
        this.draft = draft;
        this.input = draft.input;
        this.sheet = sheet;
        this.remainingCapacity = draft.remainingCapacity;
        this.offerPolicy = new BetterClusterMovePolicy(draft);
    }

    /**
     * Returns the component's current copy and the scores of the clusters that it may use. Returns null if no cluster
     * is to be chosen now, for example because its Jobs have completed or another rule places it.
     */
    @Nullable
    ComponentToPlace prepareChoice(Slot slot) {
        ComponentSpec component = draft.slots.spec(slot);
        ComponentScores all = sheet.component(component.name()).orElse(null);
        if (all == null
                || draft.isDone(slot)
                || draft.isSettled(slot)
                || SharedClaims.awaitsPartner(draft, component.name())
                || Entries.hasOwnPlacement(draft, slot)) {
            return null;
        }
        if (!slot.isFirst()
                && draft.target(slot) == null
                && !draft.triggers.hasPassed(input.facts().siblingsAllowedFrom())) {
            // a lead that has just started waits again, which is no news for a slot that has found no cluster
            if (!draft.isPending(slot) || input.newGeneration()) {
                draft.markPending(PendingComponent.spreadAwaited(slot));
            }
            return null;
        }
        String home = ComponentData.dataCluster(draft, component.name());
        if (home == null && input.spec().isExclusive() && !servesOrStarts(slot)) {
            List<CopyDraft> awaited = Fences.awaitedCopies(draft, component.name());
            PendingExplainer.explainFence(draft, slot, awaited);
            if (!awaited.isEmpty()) {
                return null;
            }
        }
        if (home != null && !home.equals(draft.target(slot))) {
            draft.chooseCluster(slot, home, 0, ComponentData.choiceReasons(component.name(), home));
        }
        CopyDraft present = CurrentCopyFinder.of(draft, slot);
        String only = home != null ? home : requiredCluster(component, present);
        ComponentScores scores = EntryReachabilityCheck.reachable(
                draft,
                component,
                only == null
                        ? MeshPlacement.usable(
                                draft, sheet, present, openTo(slot, present, SharedClaims.fitting(draft, sheet, all)))
                        : CandidateFilter.restrictTo(only, all));
        if (present == null && Fences.isMoveInProgress(draft, component, scores)) {
            draft.clearPending(slot);
            return null;
        }
        if (only != null
                && (present == null || !present.cluster.equals(only))
                && input.facts().state(only).receivesHeartbeats()
                && CandidateFilter.isUnlisted(only, all)) {
            Set<String> others = new TreeSet<>(input.full().getOrDefault(component.name(), Set.of()));
            all.candidates().forEach(c -> others.add(c.cluster()));
            draft.requestScoresWithout(component.name(), others);
        }
        return new ComponentToPlace(
                slot, component, present == null ? CandidateFilter.forRun(draft, scores) : scores, present);
    }

    /** Removes the clusters that a slot must not choose because of its siblings, or because of its calls. */
    private ComponentScores openTo(Slot slot, @Nullable CopyDraft present, ComponentScores scores) {
        ComponentScores apart = SlotSet.openTo(draft, slot, present == null ? null : present.cluster, scores);
        if (draft.slots.spec(slot).runsInOneCluster()) {
            return apart;
        }
        boolean mayStay = present != null
                && reasonToLeave(present).isEmpty()
                && ClusterSelector.exclusion(scores, present.cluster).isEmpty();
        return apart.without(cluster -> present != null && cluster.equals(present.cluster)
                ? Optional.empty()
                : SlotConnections.refusal(draft, slot, cluster)
                        .or(() -> present != null && mayStay
                                ? SlotConnections.harmToCallers(draft, slot, present.cluster, cluster)
                                : Optional.empty()));
    }

    /** Whether a slot without a working copy has had a cluster or has waited for one, unlike a slot that is placed for the first time. */
    boolean isAwaited(Slot slot) {
        PendingComponent pending = draft.pending(slot);
        return draft.target(slot) != null
                || !draft.copiesOf(slot).isEmpty()
                || (pending != null && pending.has(RejectionCode.INSUFFICIENT_CAPACITY.text()));
    }

    private boolean servesOrStarts(Slot slot) {
        return draft.copiesOf(slot).stream()
                .anyMatch(copy -> copy.is(CopyState.Serving) || copy.is(CopyState.Preparing));
    }

    /** Returns the only cluster that a component without data of its own may use now; null = any. */
    private @Nullable String requiredCluster(ComponentSpec component, @Nullable CopyDraft present) {
        return present != null && MoveHold.of(draft, present).isPresent()
                ? present.cluster
                : SharedClaims.partnerOf(draft, component.name())
                        .map(SharedClaims.Partner::cluster)
                        .orElse(null);
    }

    /**
     * Chooses the cluster of one component, independently of the others.
     *
     * @param offers whether the component may move to a better-scoring cluster
     * @param tooFar why the component must leave because of a round-trip time; null = it need not
     */
    SelectionResult pick(ComponentToPlace open, boolean offers, @Nullable LeaveReason tooFar) {
        ComponentSpec component = open.component();
        CopyDraft present = open.present();
        if (present == null) {
            return selector(component, open.scores(), excludedClusters(open, null))
                    .place(!CurrentCopyFinder.isLastResort(draft, open.slot()), isAwaited(open.slot()));
        }
        CurrentPlacement place = placementOf(component, present, offers, tooFar);
        SelectionResult pick = chooseForPlaced(open, present, place);
        if (mustPostpone(open, pick)) {
            postpone(open, pick);
            return pick(open, offers, tooFar);
        }
        return offerPolicy.afterCooldown(present, pick);
    }

    /**
     * Whether a move that a drain or a missed service level has requested cannot be made now.
     *
     * @param pick the choice that was made for that move; null = the component got no cluster
     */
    boolean mustPostpone(ComponentToPlace open, @Nullable SelectionResult pick) {
        return isTrialBlocked(open, pick) || isDrainBlocked(open, pick);
    }

    /** Withdraws the request for such a move. The component's cluster must then be chosen again. */
    void postpone(ComponentToPlace open, @Nullable SelectionResult pick) {
        String name = open.component().name();
        ServiceLevelMoveRequest request = draft.trials.request(name);
        if (request == null || !isTrialBlocked(open, pick)) {
            awaitMovePermit.add(open.slot());
            return;
        }
        draft.trials.withdrawRequest(name);
        if (destinationOf(pick).isEmpty()) {
            draft.triggers.awaitClusters(
                    pick == null ? Set.of() : pick.refused().keySet());
            draft.trials.record(name, request.outcome().apply(null));
        }
    }

    private static Optional<String> destinationOf(@Nullable SelectionResult pick) {
        return Optional.ofNullable(pick)
                .filter(result -> result.kind() == SelectionResult.Kind.Leave)
                .map(SelectionResult::cluster);
    }

    /**
     * Whether no cluster takes a component that has missed its service level, or too many copies are starting there.
     */
    private boolean isTrialBlocked(ComponentToPlace open, @Nullable SelectionResult pick) {
        return draft.trials.hasRequest(open.component().name())
                && destinationOf(pick)
                        .filter(destination -> draft.triggers.hasMovePermit(MoveReason.Offer, destination))
                        .isEmpty();
    }

    private boolean isDrainBlocked(ComponentToPlace open, @Nullable SelectionResult pick) {
        CopyDraft present = open.present();
        return present != null
                && destinationOf(pick)
                        .filter(destination -> leavesOnlyForDrain(present))
                        .filter(destination -> !SlotMoveGate.allowsDrain(draft, open.slot())
                                || !draft.triggers.hasMovePermit(MoveReason.Drain, destination))
                        .isPresent();
    }

    /** Whether a working copy that is free to move is in a draining cluster, and has not been told to wait yet. */
    private boolean leavesOnlyForDrain(CopyDraft present) {
        boolean drained =
                input.facts().leaving(present.cluster).isPresent() && !awaitMovePermit.contains(present.slot());
        boolean stays = CurrentCopyFinder.staysWhereItServes(draft, present) || isTied(present);
        return drained && !stays && breakage(present).isEmpty();
    }

    /**
     * Returns a component's current cluster, the capacity that it holds there, and whether it may or must move.
     *
     * @param offers whether the component may move to a better-scoring cluster
     * @param tooFar why the component must leave because of a round-trip time; null = it need not
     */
    CurrentPlacement placementOf(
            ComponentSpec component, CopyDraft present, boolean offers, @Nullable LeaveReason tooFar) {
        LeaveReason leave = reasonToLeave(present).orElse(tooFar);
        ComponentSize holds = draft.allocatedSize(present);
        return new CurrentPlacement(
                present.cluster,
                holds.request(),
                holds.replicas(),
                // the cluster of a run was chosen for all of its hours, and a move would begin the Jobs again
                offers && component.run() == null && offerPolicy.mayMove(component, present),
                BetterClusterMovePolicy.newWish(draft, present),
                leave);
    }

    /**
     * Returns why the serving copy is broken and should be replaced; empty = it is not broken, or another cluster is
     * already chosen.
     */
    Optional<Failure> breakage(CopyDraft present) {
        return draft.failures.breakageOf(present.slot()).filter(failure -> draft.isTarget(present));
    }

    private SelectionResult chooseForPlaced(ComponentToPlace open, CopyDraft present, CurrentPlacement place) {
        ComponentSpec component = open.component();
        ComponentScores scores = open.scores();
        Optional<Failure> breakage = breakage(present);
        SelectionResult pick = selector(
                        component,
                        breakage.isEmpty() ? scores : previousFirst(open.slot(), scores),
                        excludedClusters(open, place))
                .keep(place);
        if (breakage.isPresent()) {
            if (pick.kind() == SelectionResult.Kind.Stuck) {
                return selector(component, scores).keep(place.withoutReasonToLeave());
            }
            draft.failures.add(present.component, present.cluster, breakage.get());
            return pick;
        }
        if (CurrentCopyFinder.staysWhereItServes(draft, present)) {
            return pick.kind() == SelectionResult.Kind.Stay ? pick : stuck(present, pick);
        }
        boolean tied = isTied(present);
        if ((place.leave() != null || tied) && pick.kind() == SelectionResult.Kind.Stuck) {
            ComponentScores counted = tied ? CandidateFilter.withoutRejections(scores) : scores;
            SelectionResult otherwise = selector(component, counted).keep(place.withoutReasonToLeave());
            if (otherwise.kind() != SelectionResult.Kind.Stuck) {
                draft.allowStay(open.slot());
            }
        }
        return pick;
    }

    /**
     * Moves the component's previous cluster to the front of the candidates, so that a broken component prefers to
     * return there.
     */
    private ComponentScores previousFirst(Slot slot, ComponentScores scores) {
        ClusterChoice choice = draft.choice(slot);
        String previous = choice == null ? null : choice.previous();
        return CandidateFilter.withFirst(previous, scores);
    }

    /**
     * Returns the breakage, the shared claim, the missed service level, the drain, the label or the call for which a copy must leave its
     * cluster. A drain does not count while the limit on simultaneous moves delays it.
     */
    private Optional<LeaveReason> reasonToLeave(CopyDraft present) {
        String name = present.component;
        return breakage(present)
                .map(failure -> new LeaveReason(LeaveReason.Kind.Broken, failure.message()))
                .or(() -> SharedClaims.partnerOf(draft, name)
                        .filter(partner -> !partner.cluster().equals(present.cluster))
                        .map(partner -> new LeaveReason(LeaveReason.Kind.SharedClaim, partner.describe(name))))
                .or(() -> Optional.ofNullable(draft.trials.request(name))
                        .map(request -> new LeaveReason(LeaveReason.Kind.ServiceLevel, request.reason())))
                .or(() -> input.facts()
                        .leaving(present.cluster)
                        .filter(drain -> !awaitMovePermit.contains(present.slot())))
                .or(() -> WithheldSecrets.from(draft, present.slot(), present.cluster)
                        .filter(refusal -> refusal.code().equals(RejectionCode.LABEL_NOT_DECLARED.text())
                                || refusal.code().equals(RejectionCode.NOT_NAMED.text()))
                        .map(refusal -> new LeaveReason(LeaveReason.Kind.Excluded, refusal.text())))
                .or(() -> SlotSet.reasonToPart(draft, present)
                        .map(why -> new LeaveReason(LeaveReason.Kind.Excluded, why)))
                .or(() -> draft.hasHeartbeats(present) && input.facts().isCaughtUp(present.cluster)
                        ? SlotConnections.refusal(draft, present.slot(), present.cluster)
                                .map(refusal -> new LeaveReason(LeaveReason.Kind.Connection, refusal.text()))
                        : Optional.empty());
    }

    /** Whether the component must stay in its cluster, for its data, a shared claim or a {@link MoveHold}. */
    private boolean isTied(CopyDraft present) {
        return ComponentData.isTied(draft, present.component)
                || MoveHold.of(draft, present).isPresent()
                || SharedClaims.partnerOf(draft, present.component)
                        .filter(partner -> partner.cluster().equals(present.cluster))
                        .isPresent();
    }

    /**
     * Returns the clusters that must not be chosen, each with the reason. These are the clusters on which the component
     * failed or was slow. A cluster that returned from a loss with a broken copy of this version is also barred,
     * because that copy would not be restarted.
     *
     * @param place the component's current placement; null = none
     */
    Map<String, String> excludedClusters(ComponentToPlace open, @Nullable CurrentPlacement place) {
        BooleanSupplier needsCluster = () -> place == null
                || selector(open.component(), open.scores())
                        .reasonToLeave(place)
                        .isPresent();
        Map<String, String> excluded = new TreeMap<>(SlowClusterFilter.excludedClusters(draft, open, needsCluster));
        for (CopyDraft copy : draft.copiesOf(open.slot())) {
            if (place != null && hasReturnedUnhealthy(copy)) {
                excluded.put(copy.cluster, copy.cluster + " returned, and the copy there is not Available");
            }
        }
        excluded.putAll(draft.failures.messagesOf(open.component().name()));
        return excluded;
    }

    private boolean hasReturnedUnhealthy(CopyDraft copy) {
        return copy.is(CopyState.Stranded)
                && !draft.isOutdated(copy)
                && draft.hasHeartbeats(copy)
                && !draft.isConfirmed(copy);
    }

    ClusterSelector selector(ComponentSpec component, ComponentScores scores) {
        return selector(component, scores, draft.failures.messagesOf(component.name()));
    }

    private ClusterSelector selector(ComponentSpec component, ComponentScores scores, Map<String, String> excluded) {
        return new ClusterSelector(
                component,
                scores,
                remainingCapacity,
                new FailedPlacementAttempts(excluded, input.full().getOrDefault(component.name(), Set.of())),
                input.spec().minImprovementPercent());
    }

    /**
     * Turns a selection result into a Stuck result: the component should leave its cluster, but stays because no other
     * cluster is tried.
     */
    private static SelectionResult stuck(CopyDraft present, SelectionResult pick) {
        return SelectionResult.remaining(SelectionResult.Kind.Stuck, present.cluster, 0, pick.text(), pick.refused());
    }
}
