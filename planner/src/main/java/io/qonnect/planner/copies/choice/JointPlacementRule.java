package io.qonnect.planner.copies.choice;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.connectivity.UnreachableClusterPairs;
import io.qonnect.planner.copies.choice.ClusterChoiceRule.ComponentToPlace;
import io.qonnect.planner.copies.draft.ApplicationClusterAvailability;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.MoveReason;
import io.qonnect.planner.copies.draft.PlanningContext;
import io.qonnect.planner.copies.draft.PlanningInput;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.failure.RetryExhaustedRule;
import io.qonnect.planner.joint.JointClusterSelector;
import io.qonnect.planner.joint.JointPlacement;
import io.qonnect.planner.joint.JointPlacementComponent;
import io.qonnect.planner.joint.JointPlacementComponent.MovePolicy;
import io.qonnect.planner.joint.RoundTripTimeTable;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.SelectionResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the clusters of all components at once. This rule applies if the round-trip times between an application's
 * components matter, or if some of its clusters have no network path between them. A component that gets no cluster
 * here is passed to {@link ClusterChoiceRule}, which records the reason.
 */
final class JointPlacementRule {
    private static final Set<String> CONNECTION_CODES =
            Set.of(PendingComponent.TOO_FAR, PendingComponent.NO_NETWORK_PATH);

    private final DecisionDraft draft;
    private final PlanningInput input;
    private final ClusterChoiceRule rule;
    private final ClusterChoiceRecorder recorder;
    private final RoundTripTimeTable table;
    private final UnreachableClusterPairs unreachable;

    private JointPlacementRule(
            DecisionDraft draft,
            ClusterChoiceRule rule,
            RoundTripTimeTable table,
            UnreachableClusterPairs unreachable) {
        this.draft = draft;
        this.input = draft.input;
        this.rule = rule;
        this.recorder = new ClusterChoiceRecorder(draft);
        this.table = table;
        this.unreachable = unreachable;
    }

    /** Places all components jointly if round-trip times or missing network paths matter. Returns whether it did. */
    static boolean apply(DecisionDraft draft, ScoreSheet sheet, ClusterChoiceRule rule) {
        ApplicationSpec spec = draft.input.spec();
        if (!RoundTripTimeTable.hasConnections(spec)) {
            return false;
        }
        Set<String> clusters = new HashSet<>();
        sheet.components().forEach(scores -> scores.candidates().forEach(c -> clusters.add(c.cluster())));
        draft.all().forEach(copy -> clusters.add(copy.cluster));
        draft.choices.values().forEach(choice -> clusters.add(choice.cluster()));
        draft.input.full().values().forEach(clusters::addAll);
        draft.waitFor(Set.of(PlanningContext.NETWORK_PATHS));
        UnreachableClusterPairs unreachable = UnreachableClusterPairs.of(
                spec, clusters.stream().map(draft.input.facts()::network).toList());
        if (RoundTripTimeTable.affects(spec)) {
            draft.waitFor(Set.of(PlanningContext.ROUND_TRIP_TIMES));
        } else if (unreachable.isEmpty()) {
            return false;
        }
        boolean weighedBefore = draft.choices.values().stream().anyMatch(ClusterChoice::byDistance);
        clusters.addAll(spec.addresses());
        RoundTripTimeTable table = new RoundTripTimeTable(spec, clusters, draft.input.facts()::distance, weighedBefore);
        if (!table.isWeighed() && !RoundTripTimeTable.hasLimits(spec) && unreachable.isEmpty()) {
            return false;
        }
        new JointPlacementRule(draft, rule, table, unreachable).choose();
        return true;
    }

    private void choose() {
        ApplicationSpec spec = input.spec();
        Map<String, ComponentToPlace> componentsToPlace = new LinkedHashMap<>();
        for (ComponentSpec component : spec.components()) {
            ComponentToPlace open = rule.prepareChoice(component);
            if (open != null) {
                componentsToPlace.put(component.name(), open);
            }
        }
        JointClusterSelector.Result result = select(componentsToPlace);
        while (postpones(componentsToPlace, result)) {
            result = select(componentsToPlace);
        }
        take(componentsToPlace, result);
    }

    private JointClusterSelector.Result select(Map<String, ComponentToPlace> componentsToPlace) {
        ApplicationSpec spec = input.spec();
        boolean allStable = componentsToPlace.values().stream().allMatch(this::isStable);
        List<JointPlacementComponent> members = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            ComponentToPlace open = componentsToPlace.get(component.name());
            JointPlacementComponent member = open == null ? movingMember(component) : member(open, allStable);
            if (member != null) {
                members.add(member);
            }
        }
        spec.addresses().forEach(address -> members.add(JointPlacementComponent.at(address)));
        ApplicationClusterAvailability clusters =
                new ApplicationClusterAvailability(input.application(), spec.isExclusive(), input.facts());
        return new JointClusterSelector(members, table, unreachable, clusters, spec.minImprovementPercent())
                .choose(destination -> draft.hasMovePermit(MoveReason.Offer, destination));
    }

    /**
     * Postpones those moves of a joint placement that cannot be made now. A move for a service level is also postponed
     * if it would leave another component without a cluster. Returns whether any move was postponed.
     */
    private boolean postpones(Map<String, ComponentToPlace> componentsToPlace, JointClusterSelector.Result result) {
        boolean displaces = componentsToPlace.keySet().stream()
                .anyMatch(name -> !result.picks().containsKey(name)
                        && !draft.pending.containsKey(name)
                        && !draft.departures.containsKey(name));
        boolean postponed = false;
        for (Map.Entry<String, ComponentToPlace> open : componentsToPlace.entrySet()) {
            boolean refused = displaces && draft.departures.containsKey(open.getKey());
            postponed |= rule.postpones(
                    open.getValue(), refused ? null : result.picks().get(open.getKey()));
        }
        if (postponed) {
            draft.waitFor(result.waitsFor());
        }
        return postponed;
    }

    private void take(Map<String, ComponentToPlace> componentsToPlace, JointClusterSelector.Result result) {
        draft.waitFor(result.waitsFor());
        JointPlacement placement = result.layout();
        List<ComponentToPlace> left = new ArrayList<>();
        componentsToPlace.forEach((name, open) -> {
            SelectionResult pick = result.picks().get(name);
            if (pick == null || broken(open, pick, placement) != null) {
                left.add(open);
            } else {
                take(open, pick, placement);
            }
        });
        draft.remainingCapacity.setExtraCheck((cluster, component) -> placement.rejection(component, cluster));
        left.forEach(open -> placeAlone(open, placement));
    }

    /**
     * Whether a component is stable enough to move to a better-scoring cluster. A component is not stable while it is
     * starting, or while its cluster's reports are not current.
     */
    private boolean isStable(ComponentToPlace open) {
        CopyDraft present = open.present();
        return present == null
                || (hasCurrentReports(present.cluster)
                        && (present.is(CopyState.Serving) || draft.exhausted(present.component)));
    }

    private boolean hasCurrentReports(String cluster) {
        return input.facts().isCaughtUp(cluster) && input.facts().state(cluster).receivesHeartbeats();
    }

    /**
     * Describes a component that has a chosen cluster but no copy there yet, so that the others are placed around it.
     * An example is a component that must stop in its old cluster before it may start. Returns null for any other
     * component.
     */
    private @Nullable JointPlacementComponent movingMember(ComponentSpec component) {
        String name = component.name();
        String target = draft.target(name);
        if (target == null
                || draft.isDone(name)
                || draft.copy(name, target) != null
                || !input.facts().state(target).reachable()) {
            return null;
        }
        ComponentScores none = new ComponentScores(name, List.of(), 0, Map.of(), List.of());
        CurrentPlacement place =
                new CurrentPlacement(target, component.totalRequest(), component.replicas(), false, false, null);
        return new JointPlacementComponent(
                component, none, Set.of(), place, MovePolicy.None, hasCurrentReports(target), null);
    }

    private JointPlacementComponent member(ComponentToPlace open, boolean offers) {
        ComponentSpec component = open.component();
        CopyDraft present = open.present();
        if (present == null) {
            return new JointPlacementComponent(
                    component,
                    open.scores(),
                    rule.excludedClusters(open, null).keySet(),
                    null,
                    MovePolicy.ForScore,
                    true,
                    null);
        }
        CurrentPlacement at = rule.place(component, present, true, null);
        String leave = rule.selector(component, open.scores()).broken(at);
        CurrentPlacement place =
                new CurrentPlacement(at.cluster(), at.request(), at.replicas(), at.mayMove(), at.newWish(), leave);
        ClusterChoice choice = draft.choices.get(component.name());
        String workedBefore = choice == null || rule.servingFailure(present) == null ? null : choice.previous();
        MovePolicy movePolicy = movePolicy(present, place, offers);
        return new JointPlacementComponent(
                component,
                open.scores(),
                rule.excludedClusters(open, place).keySet(),
                place,
                movePolicy,
                hasCurrentReports(present.cluster),
                workedBefore);
    }

    private MovePolicy movePolicy(CopyDraft present, CurrentPlacement place, boolean offers) {
        if (rule.servingFailure(present) == null && RetryExhaustedRule.staysWhereItServes(draft, present)) {
            return MovePolicy.None;
        }
        if (place.mayMove() && (place.newWish() || !draft.isTarget(present))) {
            return MovePolicy.ForScore;
        }
        if (draft.exhausted(present.component) || !hasCurrentReports(present.cluster)) {
            return MovePolicy.IfItMust;
        }
        if (!place.mayMove() || !offers) {
            return MovePolicy.ForLimits;
        }
        long until = new BetterClusterMovePolicy(draft).cooldownEnd(present.component);
        if (input.facts().nanos() < until) {
            draft.wakeAt(until);
            return MovePolicy.ForLimits;
        }
        return MovePolicy.ForOffers;
    }

    /**
     * Returns the mandatory limit on its connections, such as a round-trip time, that a component violates by staying
     * in its cluster; null = it violates none, or it moves.
     */
    private static @Nullable String broken(
            ComponentToPlace open, @Nullable SelectionResult pick, JointPlacement placement) {
        CopyDraft present = open.present();
        boolean stays = pick == null || pick.kind() == SelectionResult.Kind.Stay;
        return present != null && stays ? placement.violation(present.component, present.cluster) : null;
    }

    private void take(ComponentToPlace open, SelectionResult pick, JointPlacement placement) {
        String name = open.component().name();
        CopyDraft present = open.present();
        String servingFailure = present == null ? null : rule.servingFailure(present);
        if (present != null && servingFailure != null) {
            draft.addFailure(name, present.cluster, servingFailure);
        }
        boolean fallsBack = present != null && pick.kind() == SelectionResult.Kind.Stay && !draft.isTarget(present);
        boolean chosen = pick.kind() != SelectionResult.Kind.Stay || input.newGeneration() || fallsBack;
        recorder.record(open, pick);
        ClusterChoice choice = draft.choices.get(name);
        if (choice == null || !chosen) {
            return;
        }
        List<String> why = fallsBack || ComponentData.isTied(draft, name)
                ? choice.why()
                : ClusterChoiceExplainer.jointReasons(
                        choice, placement.reasons(name, choice.cluster(), pick.refused()));
        draft.choices.put(
                name,
                new ClusterChoice(
                        name,
                        choice.cluster(),
                        choice.previous(),
                        choice.total(),
                        why,
                        choice.done(),
                        table.isWeighed()));
    }

    /**
     * Chooses the cluster of a single component, within the limits that its connections to the other components set.
     */
    private void placeAlone(ComponentToPlace open, JointPlacement placement) {
        String name = open.component().name();
        String broken = broken(open, null, placement);
        SelectionResult pick = rule.pick(open, false, broken);
        String cluster = pick.cluster();
        if (cluster != null) {
            placement.put(name, cluster);
        }
        if (cluster != null && broken != null && pick.kind() == SelectionResult.Kind.Stuck) {
            Map<String, String> refused = new TreeMap<>(pick.refused());
            refused.putIfAbsent(cluster, broken);
            pick = new SelectionResult(
                    pick.kind(), cluster, pick.total(), pick.text(), pick.reasons(), refused, pick.full());
        }
        recorder.record(open, pick);
        PendingComponent pending = draft.pending.get(name);
        if (pending != null && CONNECTION_CODES.stream().anyMatch(pending::has) && broken == null) {
            open.scores().candidates().stream()
                    .map(c -> draft.remainingCapacity.refuses(c.cluster(), open.component()))
                    .filter(Objects::nonNull)
                    .filter(closed -> CONNECTION_CODES.contains(closed.code()))
                    .findFirst()
                    .filter(closed -> !pending.message().contains(closed.text()))
                    .ifPresent(closed -> draft.pending.put(name, with(pending, closed.text())));
        }
    }

    private static PendingComponent with(PendingComponent pending, String example) {
        String message = pending.message() + (pending.message().endsWith(".") ? "" : ".");
        return new PendingComponent(pending.component(), pending.reasons(), message + " For example: " + example + ".");
    }
}
