package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.EntryReachabilityCheck;
import io.qonnect.planner.copies.facts.MeshPlacement;
import io.qonnect.planner.copies.facts.SlotConnections;
import io.qonnect.planner.needs.ComponentRequirementCheck;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.FailedPlacementAttempts;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.planner.selection.SelectionResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the destination of a move with data, among the clusters that could take the component if it had no data. */
final class DataDestinationChooser {
    private static final int MAX_NAMED_REFUSALS = 3;

    private final DecisionDraft draft;
    private final ComponentSpec component;
    private final CopyDraft home;
    private final ComponentScores scores;
    private final Map<String, String> refusals = new TreeMap<>();

    DataDestinationChooser(DecisionDraft draft, ComponentSpec component, CopyDraft home) {
        this.draft = draft;
        this.component = component;
        this.home = home;
        ScoreSheet sheet = Objects.requireNonNull(draft.input.usableSheet());
        ComponentScores all = sheet.component(component.name()).orElseThrow();
        this.scores = EntryReachabilityCheck.reachable(draft, component, MeshPlacement.usable(draft, sheet, home, all));
    }

    /**
     * Returns the best destination. A cluster where an earlier move has failed is taken only if there is no other one.
     *
     * @param need why the component cannot stay; null = it can
     */
    Optional<SelectionResult> choose(@Nullable String need, BooleanSupplier mayMoveForGain) {
        Map<String, String> unfit = unfitClusters();
        Map<String, String> harmful = new TreeMap<>(unfit);
        scores.candidates().stream()
                .map(CandidateCluster::cluster)
                .forEach(cluster -> SlotConnections.harmOfMove(draft, home.slot(), home.cluster, cluster)
                        .ifPresent(harm -> harmful.putIfAbsent(cluster, harm.text())));
        Map<String, String> failed = new TreeMap<>(harmful);
        draft.data.status(component.name()).failures().stream()
                // a move by hand has no other destination
                .filter(failure -> need != null || !failure.destination().equals(component.movedTo()))
                .forEach(failure -> failed.putIfAbsent(
                        failure.destination(), "a move to " + failure.destination() + " has failed"));
        // the neighbours in a drained cluster must leave too, and follow the data
        boolean drained = draft.input.facts().leaving(home.cluster).isPresent();
        return select(need, failed)
                .or(() -> select(need, harmful))
                .or(() -> drained ? select(need, unfit) : Optional.empty())
                .filter(pick -> need != null
                        || Objects.equals(pick.cluster(), component.movedTo())
                        || mayMoveForGain.getAsBoolean());
    }

    private Map<String, String> unfitClusters() {
        Map<String, String> unfit = draft.failures.messagesOf(component.name());
        draft.copiesOf(home.slot()).stream()
                .filter(copy -> copy != home)
                .forEach(copy -> unfit.put(copy.cluster, copy.cluster + " has yet to clean up after an earlier copy"));
        return unfit;
    }

    private Optional<SelectionResult> select(@Nullable String need, Map<String, String> excluded) {
        ComponentSize holds = draft.allocatedSize(home);
        FailedPlacementAttempts attempts =
                new FailedPlacementAttempts(excluded, draft.input.full().getOrDefault(component.name(), Set.of()));
        SelectionResult pick = new ClusterSelector(
                        component,
                        scores,
                        draft.remainingCapacity,
                        attempts,
                        draft.input.spec().minImprovementPercent())
                .keep(new CurrentPlacement(
                        home.cluster,
                        holds.request(),
                        holds.replicas(),
                        true,
                        false,
                        need == null ? null : new LeaveReason(LeaveReason.Kind.Excluded, need)));
        draft.triggers.awaitClusters(pick.refused().keySet());
        Set<String> full = pick.full();
        if (full != null) {
            draft.requestScoresWithout(component.name(), full);
        }
        refusals.clear();
        refusals.putAll(pick.refused());
        refusals.putAll(excluded);
        refusals.remove(home.cluster);
        boolean moves = pick.kind() == SelectionResult.Kind.Offer
                || (pick.kind() == SelectionResult.Kind.Leave && need != null);
        return moves ? Optional.of(pick) : Optional.empty();
    }

    /** Returns the sentences that explain a destination. */
    List<String> reasons(SelectionResult pick, @Nullable String need) {
        String byHand = component.movedTo();
        if (byHand != null && byHand.equals(pick.cluster())) {
            return ClusterChoiceExplainer.ofRestriction(component.name(), byHand, ClusterChoiceExplainer.BY_HAND);
        }
        Departure departure =
                new Departure(home.cluster, need == null ? null : "it moves with its data because " + need);
        return ClusterChoiceExplainer.of(
                scores,
                pick,
                Optional.of(departure),
                refusals,
                other -> !refusals.containsKey(other) && draft.remainingCapacity.refuses(other, component) == null);
    }

    /** Returns why the first few clusters were refused, to continue a sentence; empty = the scores list no other cluster. */
    String describeRefusals() {
        Map<String, String> all = new TreeMap<>(refusals);
        scores.rejections().stream()
                .filter(rejection -> rejection.code().equals(PendingComponent.NO_NETWORK_PATH)
                        || rejection.code().equals(ComponentRequirementCheck.NO_OPERATOR))
                .forEach(rejection -> all.put(rejection.cluster(), rejection.text()));
        return all.isEmpty()
                ? ""
                : all.values().stream()
                        .limit(MAX_NAMED_REFUSALS)
                        .map(Phrases::clause)
                        .collect(Collectors.joining("; ", ": ", ""));
    }
}
