package io.qonnect.planner.copies.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.data.VolumePinningRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.CurrentCopyFinder;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.MoveReason;
import io.qonnect.planner.copies.draft.PlanningInput;
import io.qonnect.planner.copies.draft.ServiceLevelMoveRequest;
import io.qonnect.planner.copies.entry.EntryPointPlacementRule;
import io.qonnect.planner.copies.entry.EntryPointReachabilityCheck;
import io.qonnect.planner.copies.exclusive.ExclusiveComponentRule;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.failure.RetryExhaustedRule;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.FailedPlacementAttempts;
import io.qonnect.planner.selection.RemainingCapacity;
import io.qonnect.planner.selection.SelectionResult;
import java.util.ArrayList;
import java.util.Comparator;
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
 * Chooses the cluster of each component. Components are handled in the order of the application spec, and each gets the
 * capacity that the earlier components have left. A component keeps its chosen cluster while a copy runs there. If that
 * copy is lost, stopped or failed, the component gets the next best candidate, or the cluster of another copy that
 * still runs. Where the round-trip times between components count, {@link JointPlacementRule} chooses for all
 * components at once.
 */
public final class ClusterChoiceRule {
    private final DecisionDraft draft;
    private final PlanningInput input;
    private final ScoreSheet sheet;
    private final RemainingCapacity remainingCapacity;
    private final BetterClusterMovePolicy offerPolicy;

    /**
     * Components that stay in a draining cluster for now, because their destination has reached its limit on
     * simultaneous moves.
     */
    private final Set<String> awaitMovePermit = new HashSet<>();

    private ClusterChoiceRule(DecisionDraft draft, ScoreSheet sheet) {
        this.draft = draft;
        this.input = draft.input;
        this.sheet = sheet;
        this.remainingCapacity = draft.remainingCapacity;
        this.offerPolicy = new BetterClusterMovePolicy(draft);
    }

    public static void apply(DecisionDraft draft) {
        ScoreSheet sheet = draft.input.usableSheet();
        if (sheet == null) {
            withoutSheet(draft);
            return;
        }
        ClusterChoiceRule rule = new ClusterChoiceRule(draft, sheet);
        if (JointPlacementRule.apply(draft, sheet, rule)) {
            return;
        }
        ClusterChoiceRecorder recorder = new ClusterChoiceRecorder(draft);
        for (ComponentSpec component : SharedClaims.inOrderOfChoice(draft)) {
            ComponentToPlace open = rule.prepareChoice(component);
            if (open != null) {
                recorder.record(open, rule.pick(open, true, null));
            }
        }
    }

    /**
     * A component whose cluster is to be chosen in this planning step.
     *
     * @param scores the scores to choose from
     * @param present the copy in the component's current cluster; null = none
     */
    public record ComponentToPlace(
            ComponentSpec component,
            ComponentScores scores,
            @Nullable CopyDraft present) {}

    /**
     * Falls back to a copy that still runs, for each component whose chosen cluster is lost or has no running copy.
     * Used while the cluster scores have not arrived, so that no new cluster can be chosen.
     */
    private static void withoutSheet(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            CopyDraft target = draft.targetCopy(component.name());
            boolean serves = target != null && target.state.runs() && !target.is(CopyState.Stranded);
            if (!serves && !draft.isDone(component.name())) {
                CopyDraft fallback = CurrentCopyFinder.fallback(draft, component.name(), target);
                if (fallback != null) {
                    draft.chooseCluster(
                            component.name(), fallback.cluster, 0, List.of(CurrentCopyFinder.stillRuns(fallback)));
                }
            }
        }
    }

    /**
     * Returns the component's current copy and the scores of the clusters that it may use. Returns null if no cluster
     * is to be chosen now, for example because its Jobs have completed or another rule places it.
     */
    @Nullable
    ComponentToPlace prepareChoice(ComponentSpec component) {
        ComponentScores all = sheet.component(component.name()).orElse(null);
        if (all == null
                || draft.isDone(component.name())
                || draft.adopted.contains(component.name())
                || SharedClaims.awaitsPartner(draft, component.name())
                || EntryPointPlacementRule.decides(draft, component)) {
            return null;
        }
        String home = ComponentData.dataCluster(draft, component.name());
        if (home == null && input.spec().isExclusive() && ExclusiveComponentRule.waits(draft, component.name())) {
            return null;
        }
        if (home != null && !home.equals(draft.target(component.name()))) {
            draft.chooseCluster(component.name(), home, 0, VolumePinningRule.reasons(component.name(), home));
        }
        CopyDraft present = CurrentCopyFinder.of(draft, component.name());
        String only = home != null ? home : requiredCluster(component, present);
        ComponentScores scores = EntryPointReachabilityCheck.reachable(
                draft,
                component,
                only == null ? SharedClaims.fitting(draft, sheet, all) : VolumePinningRule.scores(only, all));
        if (present == null && ExclusiveComponentRule.isMoveInProgress(draft, component, scores)) {
            draft.pending.remove(component.name());
            return null;
        }
        if (only != null
                && (present == null || !present.cluster.equals(only))
                && input.facts().state(only).receivesHeartbeats()
                && VolumePinningRule.isUnlisted(only, all)) {
            Set<String> others = new TreeSet<>(input.full().getOrDefault(component.name(), Set.of()));
            all.candidates().forEach(c -> others.add(c.cluster()));
            draft.full.put(component.name(), others);
        }
        return new ComponentToPlace(component, scores, present);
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
    SelectionResult pick(ComponentToPlace open, boolean offers, @Nullable String tooFar) {
        ComponentSpec component = open.component();
        CopyDraft present = open.present();
        if (present == null) {
            return selector(component, open.scores(), excludedClusters(open, null))
                    .place(!CurrentCopyFinder.isLastResort(draft, component.name()));
        }
        CurrentPlacement place = place(component, present, offers, tooFar);
        SelectionResult pick = keep(open, present, place);
        return postpones(open, pick) ? pick(open, offers, tooFar) : offerPolicy.afterCooldown(component, present, pick);
    }

    /**
     * Withdraws a move that a drain or a missed service level has requested, if the move cannot be made now. Returns
     * whether the move was withdrawn; the component's cluster must then be chosen again.
     *
     * @param pick the choice that was made for that move; null = the component got no cluster
     */
    boolean postpones(ComponentToPlace open, @Nullable SelectionResult pick) {
        return ServiceLevelRule.withdraws(draft, open.component().name(), pick)
                || (pick != null && delaysDrain(open, pick));
    }

    private boolean delaysDrain(ComponentToPlace open, SelectionResult pick) {
        CopyDraft present = open.present();
        String destination = pick.cluster();
        return pick.kind() == SelectionResult.Kind.Leave
                && present != null
                && destination != null
                && servingFailure(present) == null
                && input.facts().leaving(present.cluster) != null
                && !awaitMovePermit.contains(present.component)
                && !RetryExhaustedRule.staysWhereItServes(draft, present)
                && !isTied(present)
                && !draft.hasMovePermit(MoveReason.Drain, destination)
                && awaitMovePermit.add(present.component);
    }

    /**
     * Returns a component's current cluster, the capacity that it holds there, and whether it may or must move.
     *
     * @param offers whether the component may move to a better-scoring cluster
     * @param tooFar why the component must leave because of a round-trip time; null = it need not
     */
    CurrentPlacement place(ComponentSpec component, CopyDraft present, boolean offers, @Nullable String tooFar) {
        String servingFailure = servingFailure(present);
        String leave = servingFailure == null ? leave(present) : servingFailure;
        ComponentSize holds = draft.allocatedSize(present);
        return new CurrentPlacement(
                present.cluster,
                holds.request(),
                holds.replicas(),
                offers && offerPolicy.mayMove(component, present),
                offerPolicy.newWish(present),
                leave == null ? tooFar : leave);
    }

    /**
     * Returns why the serving copy is broken and should be replaced; null = it is not broken, or another cluster is
     * already chosen.
     */
    @Nullable
    String servingFailure(CopyDraft present) {
        return draft.isTarget(present) ? draft.servingFailures.get(present.component) : null;
    }

    private SelectionResult keep(ComponentToPlace open, CopyDraft present, CurrentPlacement place) {
        ComponentSpec component = open.component();
        ComponentScores scores = open.scores();
        String servingFailure = servingFailure(present);
        SelectionResult pick = selector(
                        component,
                        servingFailure == null ? scores : previousFirst(component.name(), scores),
                        excludedClusters(open, place))
                .keep(place);
        if (servingFailure != null) {
            if (pick.kind() == SelectionResult.Kind.Stuck) {
                return selector(component, scores).keep(place.withoutReasonToLeave());
            }
            draft.addFailure(present.component, present.cluster, servingFailure);
            return pick;
        }
        if (RetryExhaustedRule.staysWhereItServes(draft, present)) {
            return pick.kind() == SelectionResult.Kind.Stay ? pick : stuck(present, pick);
        }
        boolean tied = isTied(present);
        if ((place.leave() != null || tied) && pick.kind() == SelectionResult.Kind.Stuck) {
            ComponentScores counted = tied ? VolumePinningRule.withoutRejections(scores) : scores;
            SelectionResult otherwise = selector(component, counted).keep(place.withoutReasonToLeave());
            if (otherwise.kind() != SelectionResult.Kind.Stuck) {
                draft.allowStay(component.name());
            }
        }
        return pick;
    }

    /**
     * Moves the component's previous cluster to the front of the candidates, so that a broken component prefers to
     * return there.
     */
    private ComponentScores previousFirst(String component, ComponentScores scores) {
        ClusterChoice choice = draft.choices.get(component);
        String previous = choice == null ? null : choice.previous();
        List<CandidateCluster> candidates = new ArrayList<>(scores.candidates());
        candidates.sort(Comparator.comparing(c -> !c.cluster().equals(previous)));
        return new ComponentScores(
                scores.component(), candidates, scores.feasible(), scores.reasons(), scores.rejections());
    }

    /**
     * Returns the shared claim, the missed service level or the drain for which a copy must leave its cluster. Returns null if the copy
     * may stay, or if the limit on simultaneous moves delays its drain.
     */
    private @Nullable String leave(CopyDraft present) {
        Optional<SharedClaims.Partner> elsewhere = SharedClaims.partnerOf(draft, present.component)
                .filter(partner -> !partner.cluster().equals(present.cluster));
        if (elsewhere.isPresent()) {
            return elsewhere.get().describe(present.component);
        }
        ServiceLevelMoveRequest departure = draft.departures.get(present.component);
        if (departure != null) {
            return departure.reason();
        }
        return awaitMovePermit.contains(present.component)
                ? null
                : input.facts().leaving(present.cluster);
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
        BooleanSupplier needsCluster =
                () -> place == null || selector(open.component(), open.scores()).broken(place) != null;
        Map<String, String> excluded = new TreeMap<>(SlowClusterFilter.excludedClusters(draft, open, needsCluster));
        for (CopyDraft copy : draft.copiesOf(open.component().name())) {
            if (place != null && hasReturnedUnhealthy(copy)) {
                excluded.put(copy.cluster, copy.cluster + " returned, and the copy there is not Available");
            }
        }
        excluded.putAll(draft.failuresOf(open.component().name()));
        return excluded;
    }

    private boolean hasReturnedUnhealthy(CopyDraft copy) {
        return copy.is(CopyState.Stranded)
                && copy.generation == input.wish().generation()
                && draft.hasHeartbeats(copy)
                && !draft.confirmed(copy);
    }

    ClusterSelector selector(ComponentSpec component, ComponentScores scores) {
        return selector(component, scores, draft.failuresOf(component.name()));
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
        return new SelectionResult(
                SelectionResult.Kind.Stuck, present.cluster, 0, pick.text(), Map.of(), pick.refused(), null);
    }
}
