package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.facts.TakeoverReadiness;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.selection.RemainingCapacity;
import io.qonnect.planner.selection.SelectionResult;
import io.qonnect.qos.explain.PlacementExplainer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        ComponentScores scores = open.scores();
        CopyDraft present = open.present();
        String name = component.name();
        String cluster = pick.cluster();
        draft.triggers.awaitClusters(pick.refused().keySet());
        switch (pick.kind()) {
            case Nowhere, Stuck -> recordNoCluster(scores, pick, present);
            case Place, Offer, Leave -> {
                draft.clearPending(name);
                if (cluster != null) {
                    draft.chooseCluster(name, cluster, pick.total(), reasonLines(open, pick));
                    if (!draft.trials.hasRequest(name)) {
                        draft.addCause(cause(pick, name, present), pick.text());
                    }
                    if (pick.kind() == SelectionResult.Kind.Offer) {
                        draft.acceptOffer(name);
                    }
                    draft.reserve(component, cluster);
                }
            }
            case Stay -> {
                draft.clearPending(name);
                if (present != null && (!draft.isTarget(present) || input.newGeneration())) {
                    List<String> why = draft.isTarget(present)
                            ? reasonLines(open, pick)
                            : List.of(CurrentCopyFinder.stillRuns(draft, present));
                    draft.chooseCluster(name, present.cluster, pick.total(), why);
                }
            }
        }
        boolean follows =
                pick.kind() == SelectionResult.Kind.Stay ? !draft.failures.isExhausted(name) : draft.staysForNow(name);
        if (present != null && follows) {
            draft.grow(present, component);
        }
        PendingExplainer.explain(draft, open, pick);
    }

    private void recordNoCluster(ComponentScores scores, SelectionResult pick, @Nullable CopyDraft present) {
        String name = scores.component();
        boolean tied = ComponentData.isTied(draft, name);
        boolean rejected = pick.kind() == SelectionResult.Kind.Stuck
                && present != null
                && present.is(CopyState.Preparing)
                && !draft.staysForNow(name);
        if (rejected && present != null && !tied && TakeoverReadiness.mustKeepRunning(draft, present)) {
            draft.promoteToServing(present);
            rejected = false;
        }
        boolean lastResort = present == null && CurrentCopyFinder.isLastResort(draft, name);
        if (!tied && (rejected || (present == null && !lastResort && !strandedThere(name)))) {
            draft.removeChoice(name);
        } else if (present != null && !draft.isTarget(present)) {
            draft.chooseCluster(
                    name, present.cluster, pick.total(), List.of(CurrentCopyFinder.stillRuns(draft, present)));
        }
        if (!lastResort) {
            String message = pick.kind() == SelectionResult.Kind.Stuck
                    ? pick.text()
                    : PlacementExplainer.fitsNowhere(name, pick.reasons()) + lacks(name, pick);
            draft.markPending(new PendingComponent(name, pick.reasons(), message));
        }
        Set<String> full = pick.full();
        if (full != null && !tied) {
            draft.requestScoresWithout(name, full);
        }
    }

    /**
     * Describes what the first few rejected clusters lack for the component, such as a kind or an operator; empty =
     * nothing is lacking.
     */
    private String lacks(String name, SelectionResult pick) {
        ComponentSpec component = input.spec().component(name).orElseThrow();
        return new TreeSet<>(pick.refused().keySet())
                .stream()
                        .map(cluster -> remainingCapacity.missingRequirement(cluster, component))
                        .filter(Objects::nonNull)
                        .limit(MAX_NAMED_LACKS)
                        .map(missingRequirement ->
                                " " + missingRequirement.text().replaceFirst("\\.$", "") + ".")
                        .collect(Collectors.joining());
    }

    /**
     * Whether the component's chosen cluster was lost with a copy in it. The choice is then kept, because the cluster
     * may return.
     */
    private boolean strandedThere(String component) {
        CopyDraft target = draft.targetCopy(component);
        return target != null && target.is(CopyState.Stranded);
    }

    private DecisionCause cause(SelectionResult pick, String component, @Nullable CopyDraft present) {
        if (input.newGeneration()) {
            return DecisionCause.WishChanged;
        }
        return switch (pick.kind()) {
            case Offer -> DecisionCause.BetterOffer;
            case Leave ->
                draft.failures.isBroken(component)
                        ? DecisionCause.Deadline
                        : present != null
                                        && input.facts()
                                                .leaving(present.cluster)
                                                .isPresent()
                                ? DecisionCause.ClusterDrained
                                : DecisionCause.ConstraintBroken;
            default ->
                draft.failures.messagesOf(component).isEmpty() ? DecisionCause.CapacityFreed : DecisionCause.Deadline;
        };
    }

    private List<String> reasonLines(ComponentToPlace open, SelectionResult pick) {
        ComponentSpec component = open.component();
        String cluster = pick.cluster();
        if (cluster != null && ComponentData.isTied(draft, component.name())) {
            return ComponentData.choiceReasons(component.name(), cluster);
        }
        Optional<String> restriction = MoveHold.of(draft, draft.targetCopy(component.name()))
                .filter(hold -> pick.kind() == SelectionResult.Kind.Stay)
                .map(MoveHold::cause)
                .or(() -> SharedClaims.partnerOf(draft, component.name())
                        .map(partner -> "it shares a claim with " + partner.component() + " there"))
                .or(() -> Optional.ofNullable(component.movedTo())
                        .filter(chosen -> chosen.equals(cluster))
                        .map(chosen -> "it was moved there by hand"));
        if (restriction.isPresent()) {
            return List.of(
                    component.name() + " -> " + cluster + ": " + restriction.get() + ", so nothing was compared.");
        }
        Map<String, String> passed = SlowClusterFilter.of(draft, component.name());
        passed.entrySet().removeIf(entry -> entry.getKey().equals(cluster));
        Set<String> slow = Set.copyOf(passed.keySet());
        if (draft.trials.hasRequest(component.name())) {
            passed.remove(draft.target(component.name()));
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
