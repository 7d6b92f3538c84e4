package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.decision.UndeclaredCopy;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Says which of the copies that clusters report outside their components' declarations still await an operator. */
public final class UndeclaredCopies {
    private UndeclaredCopies() {}

    /** Returns the clusters whose undeclared copy of a component is recorded, and has been neither rejected nor reported gone. */
    public static Set<String> recordedClusters(DecisionDraft draft, ComponentSpec component) {
        Set<String> clusters = new TreeSet<>();
        for (UndeclaredCopy copy : draft.undeclared()) {
            ObservedCopy observed = draft.input
                    .facts()
                    .observed(copy.cluster(), draft.input.application().component(copy.component()));
            if (copy.component().equals(component.name())
                    && (observed == null || observed.condition() != CopyCondition.Gone)
                    && !isRejected(draft, component, copy.cluster())) {
                clusters.add(copy.cluster());
            }
        }
        return clusters;
    }

    /** Returns the copies in those of the reporting clusters that must not get the Secrets, and that nobody has rejected. */
    public static List<UndeclaredCopy> among(DecisionDraft draft, ComponentSpec component, Set<String> clusters) {
        return clusters.stream()
                .filter(cluster ->
                        !isRejected(draft, component, cluster) && draft.copy(component.name(), cluster) == null)
                .flatMap(cluster -> draft
                        .input
                        .secrets()
                        .refusal(component, cluster)
                        .map(refusal -> new UndeclaredCopy(component.name(), cluster, refusal.text()))
                        .stream())
                .toList();
    }

    /** Whether an operator has given up what a cluster has of a component, or of the pods of an entry. */
    private static boolean isRejected(DecisionDraft draft, ComponentSpec component, String cluster) {
        PlanningContext context = draft.input.facts();
        Optional<ComponentSpec> pods =
                Optional.ofNullable(component.entry()).map(EntrySpec::of).flatMap(draft.input.spec()::component);
        return context.forgotten(cluster)
                || context.attributes(cluster).isEmpty()
                || Stream.concat(Stream.of(component), pods.stream())
                        .anyMatch(one -> one.affinity().exclude().contains(cluster));
    }
}
