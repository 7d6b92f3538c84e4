package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the initial number of replicas of a copy. With an autoscaler, the copy starts with as many replicas as its
 * predecessor has now, because fewer would be overloaded when the copy takes over. A component with several workloads
 * always starts with the number in its wish, because a copy has only one replica count for all workloads.
 */
public final class InitialReplicaCalculator {
    private static final Set<String> AUTOSCALERS = Set.of("HorizontalPodAutoscaler", "ScaledObject");
    private static final Set<String> WORKLOADS = ManifestKind.names(ManifestKind::hasReplicas);

    private InitialReplicaCalculator() {}

    public static int replicas(DecisionDraft draft, Slot slot) {
        ComponentSpec component = draft.slots.spec(slot);
        boolean scaled = count(component, WORKLOADS) == 1 && hasAutoscaler(component);
        return !scaled
                ? component.replicas()
                : draft.copiesOf(slot).stream()
                        .filter(c -> c.is(CopyState.Serving) || c.is(CopyState.Stranded))
                        .mapToInt(c -> c.before == null ? 0 : wanted(draft.input.seen(c.before)))
                        .reduce(component.replicas(), Math::max);
    }

    /** Whether a new copy of a component may start with fewer pods than an autoscaler has given its predecessor. */
    public static boolean mayStartSmaller(ComponentSpec component) {
        return count(component, WORKLOADS) > 1 && hasAutoscaler(component);
    }

    private static boolean hasAutoscaler(ComponentSpec component) {
        return count(component, AUTOSCALERS) > 0 || component.shared().stream().anyMatch(ObjectScope::isAutoscaler);
    }

    private static long count(ComponentSpec component, Set<String> kinds) {
        return component.manifests().stream()
                .filter(m -> kinds.contains(m.path("kind").asText()))
                .count();
    }

    private static int wanted(@Nullable ObservedCopy observed) {
        return observed == null ? 0 : observed.wanted();
    }
}
