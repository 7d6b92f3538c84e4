package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.decision.UndeclaredCopy;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.copies.facts.UndeclaredCopies;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.ExclusionReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Keeps components in the clusters where they already run if their application has no decision, as after a restore into an empty Kafka. The next decision checks these placements like any other. If a component that must never run twice is found in several clusters, none of its copies is adopted.
 *
 * <p>Adopting a copy sends it a command, so a copy in a cluster that must not get the component's Secrets is only recorded, as an {@link UndeclaredCopy}. Such a copy may be a false report, or may have the data. Unless another copy is adopted, the component waits until an operator allows or excludes the cluster. The record outlasts a silence of the cluster and a change of lead. */
public final class RunningCopyAdoptionRule {
    /** Ranks the copies of one component: Available ones are best, and among them the one decided last. */
    private static final Comparator<ObservedCopy> FITNESS = Comparator.comparing(
                    (ObservedCopy copy) -> copy.condition() == CopyCondition.Available)
            .thenComparing(ObservedCopy::stamp);

    private RunningCopyAdoptionRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return;
        }
        List<UndeclaredCopy> undeclared = new ArrayList<>();
        for (ComponentSpec component : draft.input.spec().components()) {
            if (component.runsAtAllSites()) {
                continue; // its sites get their copies, whether or not these run already
            }
            if (draft.input.current() == null || draft.awaitsOperator(component.name())) {
                undeclared.addAll(adoptOrWait(draft, component));
            } else {
                undeclared.addAll(
                        UndeclaredCopies.among(draft, component, UndeclaredCopies.recordedClusters(draft, component)));
            }
        }
        undeclared.sort(Comparator.comparing(UndeclaredCopy::component).thenComparing(UndeclaredCopy::cluster));
        if (!undeclared.equals(draft.undeclared())) {
            draft.addCause(
                    DecisionCause.CopyReported,
                    "the copies that clusters report outside their declarations have changed");
            draft.setUndeclared(undeclared);
        }
        if (!undeclared.isEmpty()) {
            draft.triggers.await(AwaitedChange.CLUSTER_ATTRIBUTES);
            draft.triggers.awaitClusters(
                    undeclared.stream().map(UndeclaredCopy::cluster).toList());
        }
    }

    /** Adopts a copy of a component that no decision has placed, or lets it wait. Returns the copies that stay undeclared. */
    private static List<UndeclaredCopy> adoptOrWait(DecisionDraft draft, ComponentSpec component) {
        String name = component.name();
        Set<String> recorded = UndeclaredCopies.recordedClusters(draft, component);
        Map<String, ObservedCopy> running = running(draft.input, name);
        Set<String> reporting = new TreeSet<>(running.keySet());
        reporting.addAll(recorded);
        List<UndeclaredCopy> undeclared = UndeclaredCopies.among(draft, component, reporting);
        running.keySet()
                .removeIf(cluster -> !draft.input.secrets().allows(component, cluster)
                        || (recorded.contains(cluster) && isScoredAsOutside(draft, name, cluster)));
        if (draft.awaitsOperator(name)) {
            draft.clearPending(Slot.first(name));
            draft.data.forgetHomes((pinned, cluster) -> pinned.equals(name));
        }
        boolean ambiguous = draft.input.spec().isExclusive() && running.size() + undeclared.size() > 1;
        // an operator has accepted a copy, and its report or its new scores have yet to arrive
        Optional<String> accepted = recorded.stream()
                .filter(cluster -> draft.input.secrets().allows(component, cluster))
                .findFirst();
        if (!running.isEmpty() && !ambiguous) {
            adoptBest(draft, component, running);
        } else if (!undeclared.isEmpty()) {
            waitFor(
                    draft,
                    undeclared.get(0),
                    undeclared.get(0).describe() + " " + undeclared.get(0).remedy());
        } else if (running.isEmpty() && accepted.isPresent()) {
            UndeclaredCopy awaited = new UndeclaredCopy(
                    name,
                    accepted.get(),
                    "It is allowed now, and is adopted once " + accepted.get() + " reports and is scored.");
            waitFor(draft, awaited, awaited.describe());
            return List.of(awaited);
        }
        return undeclared;
    }

    private static boolean isScoredAsOutside(DecisionDraft draft, String component, String cluster) {
        return Stream.ofNullable(draft.input.usableSheet())
                .flatMap(sheet -> sheet.component(component).stream())
                .anyMatch(scores -> ClusterSelector.isOutsideDeclaration(scores, cluster));
    }

    /** Gives each slot one of the running copies. A copy whose label value an adopted one has already is taken last. */
    private static void adoptBest(DecisionDraft draft, ComponentSpec component, Map<String, ObservedCopy> running) {
        List<String> ranked = running.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(FITNESS.reversed()))
                .map(Map.Entry::getKey)
                .toList();
        List<Slot> slots = draft.slots.numbered(component.name());
        List<String> best = SlotSet.apartFirst(draft, component.name(), ranked, cluster -> cluster);
        for (int i = 0; i < Math.min(slots.size(), best.size()); i++) {
            adopt(draft, slots.get(i), best.get(i));
        }
    }

    private static void adopt(DecisionDraft draft, Slot slot, String cluster) {
        draft.chooseCluster(
                slot, cluster, 0, List.of(slot.component() + " -> " + cluster + ": it runs there already."));
        draft.slots.onAdopted(slot, cluster);
        draft.start(slot, cluster, "found running; not yet confirmed");
        // pins a copy with claims before it is confirmed, or scores that rule its cluster out would replace it by an
        // empty one
        draft.data.setHome(slot.component(), cluster);
        draft.settle(slot);
    }

    /**
     * Keeps a component from starting anywhere. The cluster is also recorded as the home of its data, so that a lead of an
     * earlier release, which does not know undeclared copies, lets a component with claims wait too.
     */
    private static void waitFor(DecisionDraft draft, UndeclaredCopy copy, String message) {
        draft.slots.of(copy.component()).forEach(draft::settle);
        draft.removeChoice(Slot.first(copy.component()));
        draft.data.setHome(copy.component(), copy.cluster());
        ExclusionReason reason = draft.input
                .missingKey(copy.component(), copy.cluster())
                .orElse(new ExclusionReason(PendingReason.SECRETS_WITHHELD.code(), message));
        draft.markPending(Slot.first(copy.component()), reason.code(), reason.text());
    }

    /**
     * Returns the copies that exist according to their last reports. Old reports count too, because a lead that has
     * just started may have no newer ones.
     */
    private static Map<String, ObservedCopy> running(PlanningInput input, String component) {
        PlanningContext context = input.facts();
        Map<String, ObservedCopy> running = new TreeMap<>();
        for (StrayCopy stray : input.strays()) {
            ObservedCopy observed =
                    context.observed(stray.cluster(), input.application().component(component));
            if (stray.component().equals(component)
                    && observed != null
                    && observed.condition() != CopyCondition.Gone
                    && context.state(stray.cluster()).reachable()
                    && !context.forgotten(stray.cluster())) {
                running.put(stray.cluster(), observed);
            }
        }
        return running;
    }
}
