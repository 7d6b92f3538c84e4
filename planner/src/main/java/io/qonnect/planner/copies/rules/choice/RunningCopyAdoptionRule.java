package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.copies.input.StrayCopy;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps components in the clusters where they already run if their application has no decision, as after a restore into
 * an empty Kafka. The next decision checks these placements like any other. If a component that must never run twice is
 * found in several clusters, none of its copies is adopted.
 */
public final class RunningCopyAdoptionRule {
    /** Ranks the copies of one component: Available ones are best, and among them the one decided last. */
    private static final Comparator<ObservedCopy> FITNESS = Comparator.comparing(
                    (ObservedCopy copy) -> copy.condition() == CopyCondition.Available)
            .thenComparing(ObservedCopy::stamp);

    private RunningCopyAdoptionRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.current() == null && draft.input.usableSheet() != null) {
            draft.input.spec().components().forEach(component -> adopt(draft, component));
        }
    }

    private static void adopt(DecisionDraft draft, ComponentSpec component) {
        String name = component.name();
        Map<String, ObservedCopy> running = running(draft.input, name);
        if (running.isEmpty() || (draft.input.spec().isExclusive() && running.size() > 1)) {
            return;
        }
        String cluster = Collections.max(running.entrySet(), Map.Entry.comparingByValue(FITNESS))
                .getKey();
        draft.chooseCluster(name, cluster, 0, List.of(name + " -> " + cluster + ": it runs there already."));
        draft.put(
                new CopyDraft(component, cluster, draft.input.wish().generation(), "found running; not yet confirmed"));
        draft.settle(name);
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
