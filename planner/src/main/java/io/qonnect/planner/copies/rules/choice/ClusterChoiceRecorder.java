package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.copies.facts.TakeoverReadiness;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.selection.RemainingCapacity;
import io.qonnect.planner.selection.SelectionResult;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.filter.RejectionCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records the chosen cluster in the decision, with the reasons and the capacity used, or records why no cluster was
 * found.
 */
final class ClusterChoiceRecorder {
    private static final int MAX_NAMED_LACKS = 3;

    private final DecisionDraft draft;
    private final PlanningInput input;
    private final RemainingCapacity remainingCapacity;

    ClusterChoiceRecorder(DecisionDraft draft) {
        this.draft = draft;
        this.input = draft.input;
        this.remainingCapacity = draft.remainingCapacity;
    }

    void record(ComponentToPlace open, SelectionResult pick) {
        ComponentSpec component = open.component();

        CopyDraft present = open.present();
        String name = component.name();
        Slot slot = open.slot();
        String cluster = pick.cluster();
        draft.triggers.awaitClusters(pick.refused().keySet());
        switch (pick.kind()) {
            case Nowhere, Stuck -> recordNoCluster(slot, pick, present);
            case Place, Offer, Leave -> {
                draft.clearPending(slot);
                if (cluster != null) {
                    draft.chooseCluster(slot, cluster, pick.total(), reasonLines(open, pick));
                    if (!draft.trials.hasRequest(name)) {
                        draft.addCause(cause(pick, slot, present), pick.text());
                    }
                    if (pick.kind() == SelectionResult.Kind.Offer) {
                        draft.acceptOffer(slot);
                    }
                    draft.reserve(slot, cluster);
                }
            }
            case Stay -> {
                draft.clearPending(slot);
                if (present != null && (!draft.isTarget(present) || input.newGeneration())) {
                    List<String> why = draft.isTarget(present)
                            ? reasonLines(open, pick)
                            : List.of(CurrentCopyFinder.stillRuns(draft, present));
                    draft.chooseCluster(slot, present.cluster, pick.total(), why);
                }
            }
        }
        boolean follows =
                pick.kind() == SelectionResult.Kind.Stay ? !draft.failures.isExhausted(name) : draft.staysForNow(slot);
        if (present != null && follows) {
            draft.grow(present, component);
        }
        PendingExplainer.explain(draft, open, pick);
    }

    private void recordNoCluster(Slot slot, SelectionResult pick, @Nullable CopyDraft present) {
        String name = slot.component();
        boolean tied = ComponentData.isTied(draft, name);
        boolean rejected = pick.kind() == SelectionResult.Kind.Stuck
                && present != null
                && present.is(CopyState.Preparing)
                && !draft.staysForNow(slot);
        if (rejected && present != null && !tied && TakeoverReadiness.mustKeepRunning(draft, present)) {
            draft.promoteToServing(present);
            rejected = false;
        }
        boolean lastResort = present == null && CurrentCopyFinder.isLastResort(draft, slot);
        if (!tied && (rejected || (present == null && !lastResort && !strandedThere(slot)))) {
            draft.removeChoice(slot);
        } else if (present != null && !draft.isTarget(present)) {
            draft.chooseCluster(
                    slot, present.cluster, pick.total(), List.of(CurrentCopyFinder.stillRuns(draft, present)));
        }
        if (!lastResort) {
            String message = pick.kind() == SelectionResult.Kind.Stuck
                    ? pick.text()
                    : PlacementExplainer.fitsNowhere(SlotSet.describe(draft, slot), pick.reasons()) + lacks(name, pick);
            draft.markPending(PendingComponent.of(slot, pick.reasons(), message));
        }
        Set<String> full = pick.full();
        if (full != null && !tied) {
            draft.requestScoresWithout(name, full);
        }
    }

    /**
     * Describes what the first few rejected clusters lack for the component, such as a kind, an operator or nodes; empty =
     * nothing is lacking.
     */
    private String lacks(String name, SelectionResult pick) {
        ComponentSpec component = input.spec().component(name).orElseThrow();
        return new TreeSet<>(pick.refused().keySet())
                .stream()
                        .flatMap(cluster -> Optional.ofNullable(
                                remainingCapacity.missingRequirement(cluster, component))
                                .or(() -> Optional.ofNullable(remainingCapacity.refuses(cluster, component))
                                        .filter(no -> no.code().equals(RejectionCode.INSUFFICIENT_CAPACITY.text())))
                                .stream())
                        .limit(MAX_NAMED_LACKS)
                        .map(missingRequirement -> " " + Phrases.sentence(missingRequirement.text()))
                        .collect(Collectors.joining());
    }

    /**
     * Whether the component's chosen cluster was lost with a copy in it. The choice is then kept, because the cluster
     * may return.
     */
    private boolean strandedThere(Slot slot) {
        CopyDraft target = draft.targetCopy(slot);
        return target != null && target.is(CopyState.Stranded);
    }

    private DecisionCause cause(SelectionResult pick, Slot slot, @Nullable CopyDraft present) {
        if (input.newGeneration()) {
            return DecisionCause.WishChanged;
        }
        return switch (pick.kind()) {
            case Offer -> DecisionCause.BetterOffer;
            case Leave ->
                draft.failures.isBroken(slot)
                        ? DecisionCause.Deadline
                        : present != null
                                        && input.facts()
                                                .leaving(present.cluster)
                                                .isPresent()
                                ? DecisionCause.ClusterDrained
                                : DecisionCause.ConstraintBroken;
            default ->
                draft.failures.messagesOf(slot.component()).isEmpty()
                        ? DecisionCause.CapacityFreed
                        : DecisionCause.Deadline;
        };
    }

    private List<String> reasonLines(ComponentToPlace open, SelectionResult pick) {
        ComponentSpec component = open.component();
        String cluster = pick.cluster();
        Optional<JobRun.Plan> plan = Optional.ofNullable(draft.runs().get(component.name()))
                .map(JobRun::plan)
                .filter(planned -> planned.cluster().equals(cluster));
        if (cluster != null && plan.isPresent()) {
            return List.of(
                    PlacementExplainer.head(component.name(), cluster) + "its start was planned there for "
                            + plan.get().start() + ".",
                    plan.get().why());
        }
        if (cluster != null && ComponentData.isTied(draft, component.name())) {
            return ComponentData.choiceReasons(component.name(), cluster);
        }
        Optional<String> restriction = MoveHold.of(draft, draft.targetCopy(open.slot()))
                .filter(hold -> pick.kind() == SelectionResult.Kind.Stay)
                .map(MoveHold::cause)
                .or(() -> SharedClaims.partnerOf(draft, component.name())
                        .map(partner -> "it shares a PVC with " + partner.component() + " there"))
                .or(() -> Optional.ofNullable(component.movedTo())
                        .filter(chosen -> chosen.equals(cluster))
                        .map(chosen -> ClusterChoiceExplainer.BY_HAND));
        if (cluster != null && restriction.isPresent()) {
            return ClusterChoiceExplainer.ofRestriction(component.name(), cluster, restriction.get());
        }
        Map<String, String> passed = SlowClusterFilter.of(draft, component.name());
        passed.entrySet().removeIf(entry -> entry.getKey().equals(cluster));
        Set<String> slow = Set.copyOf(passed.keySet());
        if (draft.trials.hasRequest(component.name())) {
            passed.remove(draft.target(open.slot()));
        }
        passed.putAll(draft.failures.messagesOf(component.name()));
        return ClusterChoiceExplainer.of(
                open.scores(),
                pick,
                Departure.of(draft, open, pick),
                passed,
                other -> !slow.contains(other) && isAlternative(other, component));
    }

    /** Whether the given cluster could have been chosen instead. */
    private boolean isAlternative(String other, ComponentSpec component) {
        return !draft.failures.hasFailed(component.name(), other)
                && remainingCapacity.refuses(other, component) == null;
    }
}
