package io.qonnect.planner.copies;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.report.CopyCondition;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Leaves components where they run when nothing was decided for their application, as after a restore into an empty
 * Kafka. The next decision checks those places like any other. Of two copies of an exclusive component, neither is kept.
 */
final class AdoptionRule {
    /** Ranks the copies of one component: Available ones are best, and among them the one decided last. */
    private static final Comparator<ObservedCopy> FITNESS = Comparator.comparing(
                    (ObservedCopy copy) -> copy.condition() == CopyCondition.Available)
            .thenComparing(ObservedCopy::stamp);

    private AdoptionRule() {}

    static void apply(DecisionDraft draft) {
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
        draft.choosePlace(name, cluster, 0, List.of(name + " -> " + cluster + ": it runs there already."));
        draft.put(
                new CopyDraft(component, cluster, draft.input.wish().generation(), "found running; not yet confirmed"));
        draft.adopted.add(name);
    }

    /** Returns the copies that exist by their last reports. A lead that has just started may have no newer ones yet. */
    private static Map<String, ObservedCopy> running(PlanningInput input, String component) {
        ClusterFacts facts = input.facts();
        Map<String, ObservedCopy> running = new TreeMap<>();
        for (StrayCopy stray : input.strays()) {
            ObservedCopy seen =
                    facts.observed(stray.cluster(), input.application().component(component));
            if (stray.component().equals(component)
                    && seen != null
                    && seen.condition() != CopyCondition.Gone
                    && facts.state(stray.cluster()).reachable()
                    && !facts.forgotten(stray.cluster())) {
                running.put(stray.cluster(), seen);
            }
        }
        return running;
    }
}
