package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.selection.ClusterSelector;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Places a component that takes objects from another application in the cluster where those objects are, so that
 * renaming or splitting an application restarts nothing. A component that takes data is pinned to that cluster.
 */
public final class ApplicationTakeOverRule {
    /** The states of a giver's copies, from the least to the most likely to have the present data. */
    private static final List<CopyState> RELEVANCE =
            List.of(CopyState.Retired, CopyState.Preparing, CopyState.Draining, CopyState.Stranded, CopyState.Serving);

    private final DecisionDraft draft;
    private final ComponentSpec component;
    private final String name;

    /**
     * The place of one object in the application that gives it.
     *
     * @param copy the giver's copy; null = the object is a claim that a copy left behind
     */
    private record Source(
            String giver,
            String id,
            String cluster,
            @Nullable Copy copy) {
        int relevance() {
            return copy == null ? -1 : RELEVANCE.indexOf(copy.state());
        }

        boolean runs() {
            return copy != null && copy.state().runs();
        }

        List<String> usedClaims() {
            return copy == null ? List.of() : copy.usedClaims();
        }
    }

    private ApplicationTakeOverRule(DecisionDraft draft, ComponentSpec component) {
        this.draft = draft;
        this.component = component;
        this.name = component.name();
    }

    public static void apply(DecisionDraft draft) {
        ScoreSheet sheet = draft.input.usableSheet();
        if (sheet != null && !draft.input.wish().transfersOrNone().from().isEmpty()) {
            for (ComponentSpec component : draft.input.spec().singleComponents()) {
                sheet.component(component.name()).ifPresent(new ApplicationTakeOverRule(draft, component)::place);
            }
        }
    }

    private void place(ComponentScores scores) {
        List<Source> sources = sources();
        SortedSet<String> dataClusters = new TreeSet<>();
        sources.stream().filter(this::hasData).forEach(source -> dataClusters.add(source.cluster()));
        String home = ComponentData.dataCluster(draft, name);
        if (home != null && !dataClusters.isEmpty()) {
            dataClusters.add(home);
        }
        if (dataClusters.size() > 1) {
            keepPending(
                    PendingReason.DATA_KEPT,
                    "the PVCs of " + name + " have their data in " + String.join(" and in ", dataClusters)
                            + ", and a component runs in one cluster. Keep the PVCs in separate components, or name one cluster under the"
                            + " clusterAffinity of " + name + ": its other PVCs then start empty");
            return;
        }
        dataClusters.forEach(cluster -> draft.data.setHome(name, cluster));
        if (draft.copiesOf(Slot.first(name)).stream()
                .anyMatch(copy -> copy.state().runs())) {
            return;
        }
        String required = ComponentData.dataCluster(draft, name);
        List<Source> running = sources.stream().filter(Source::runs).toList();
        Optional<Source> usable = running.stream()
                .filter(source -> required == null
                        ? ClusterSelector.mayStayIn(scores, source.cluster())
                        : required.equals(source.cluster()))
                .filter(source -> draft.input.facts().state(source.cluster()).reachable()
                        && draft.copy(name, source.cluster()) == null
                        && !draft.failures.hasFailed(name, source.cluster()))
                .filter(source -> draft.input.secrets().allows(component, source.cluster()))
                .max(Comparator.comparingInt(Source::relevance));
        if (usable.isPresent()) {
            start(usable.get());
        } else if (draft.input.spec().isExclusive() && !running.isEmpty()) {
            Source source = running.get(0);
            draft.triggers.awaitClusters(List.of(source.cluster()));
            keepPending(
                    PendingReason.FENCE_AWAITED,
                    name + " must never run twice, and its objects still run in " + source.cluster()
                            + " for the application " + source.giver()
                            + ". It starts once it can take them over there");
        }
    }

    /** Returns where the objects are that the component has yet to take. Configuration counts only if that is all. */
    private List<Source> sources() {
        Map<String, String> givers = draft.input.wish().transfersOrNone().from();
        List<String> wanted = draft.objects.wantedBy(name);
        boolean onlyShareable = wanted.stream().noneMatch(ObjectIds::needsHandover);
        return wanted.stream()
                .filter(id -> onlyShareable || ObjectIds.needsHandover(id))
                .filter(id ->
                        draft.objects.all().stream().noneMatch(own -> own.all().contains(id)))
                .flatMap(id -> Optional.ofNullable(givers.get(id)).flatMap(giver -> sourceOf(giver, id)).stream())
                .toList();
    }

    private Optional<Source> sourceOf(String giver, String id) {
        Decision decision = draft.input.other(giver).decision();
        if (decision == null) {
            return Optional.empty();
        }
        return decision.objects().stream()
                .filter(entry ->
                        entry.all().contains(id) && !draft.input.facts().forgotten(entry.cluster()))
                .map((CopyObjects entry) ->
                        new Source(giver, id, entry.cluster(), decision.copy(entry.component(), entry.cluster())))
                .max(Comparator.comparingInt(Source::relevance));
    }

    /** Whether the object is a claim with data, or its copy uses claims that the component is going to use. */
    private boolean hasData(Source source) {
        List<String> used =
                source.usedClaims().stream().filter(draft.input.spec()::pins).toList();
        boolean data = ObjectIds.isClaim(source.id())
                ? draft.input.spec().pins(ObjectIds.name(source.id()))
                : (ObjectIds.isCustom(source.id()) && !used.isEmpty())
                        || !Collections.disjoint(used, draft.input.claims().outside(name));
        return data && ComponentData.wantsDataIn(component, source.cluster());
    }

    /** Starts the copy. It serves at once if the giver's copy does, because giving it up would delete those pods. */
    private void start(Source source) {
        String why = "it takes over objects of the application " + source.giver() + " there";
        if (!source.cluster().equals(draft.target(Slot.first(name)))) {
            draft.chooseCluster(
                    Slot.first(name),
                    source.cluster(),
                    0,
                    List.of(name + " -> " + source.cluster() + ": " + why + "."));
        }
        draft.settle(Slot.first(name));
        draft.clearPending(Slot.first(name));
        draft.addCause(
                DecisionCause.WishChanged,
                name + " takes over objects of " + source.giver() + " in " + source.cluster());
        if (draft.input.spec().isExclusive()) {
            return; // an exclusive copy is started later in this step, with its fence
        }
        CopyDraft copy =
                new CopyDraft(component, source.cluster(), draft.input.wish().generation(), why);
        if (hasData(source)) {
            copy.setUsedClaims(source.usedClaims());
        }
        draft.put(copy);
        if (source.relevance() == RELEVANCE.indexOf(CopyState.Serving)) {
            copy.transitionTo(CopyState.Serving, why);
        }
    }

    private void keepPending(PendingReason code, String message) {
        draft.settle(Slot.first(name));
        draft.markPending(Slot.first(name), code, message);
    }
}
