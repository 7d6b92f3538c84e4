package io.qonnect.qos.explain;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.ClusterAttributes;
import io.qonnect.qos.objective.ObjectiveCalculator;
import io.qonnect.qos.objective.ObjectiveCalculators;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.traffic.TrafficFlow;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the weights of an application that can change the ranking of none of its components. */
public final class IdleWeightFinder {
    /**
     * An objective whose weight has no effect.
     *
     * @param missingMetric the metric that no allowed cluster has; empty = all have the same value, and none is expected to change
     */
    public record IdleWeight(Objective objective, Optional<String> missingMetric) {}

    private IdleWeightFinder() {}

    /** Returns the idle weights. Clusters that are not ready are left out, because their values may be missing. */
    public static List<IdleWeight> find(ApplicationSpec spec, Collection<ClusterProfile> profiles) {
        List<Choice> choices = spec.components().stream()
                .filter(component -> component.entry() == null)
                .map(component -> new Choice(component, allowed(component, profiles)))
                .filter(choice -> choice.clusters().size() > 1)
                .toList();
        if (choices.isEmpty()) {
            return List.of();
        }
        return ObjectiveCalculators.weighted(spec.qos()).stream()
                .filter(objective -> !weighsConnections(spec, objective, profiles))
                .flatMap(objective -> find(spec.qos(), objective, choices).stream())
                .toList();
    }

    /** A component with the clusters among which it may choose. */
    private record Choice(ComponentSpec component, List<ClusterProfile> clusters) {}

    private static List<ClusterProfile> allowed(ComponentSpec component, Collection<ClusterProfile> profiles) {
        return profiles.stream()
                .filter(profile -> profile.registered() && profile.ready())
                .filter(profile -> ClusterAttributes.of(profile).isAllowedFor(component))
                .toList();
    }

    /** Whether the objective also counts for distances or traffic, which are no values of a single cluster. */
    private static boolean weighsConnections(
            ApplicationSpec spec, Objective objective, Collection<ClusterProfile> profiles) {
        if (objective.equals(Objective.latency)) {
            return spec.components().stream()
                    .anyMatch(c -> !c.connectivity().isEmpty() || !c.addresses().isEmpty());
        }
        return objective.equals(Objective.cost)
                && TrafficFlow.mayCount(spec)
                && profiles.stream()
                        .flatMap(profile -> profile.facts().keySet().stream())
                        .anyMatch(metric -> metric.startsWith(Metric.EGRESS.id()));
    }

    private static Optional<IdleWeight> find(QosSpec qos, Objective objective, List<Choice> choices) {
        ObjectiveCalculator calculator = ObjectiveCalculators.of(objective, qos);
        boolean known = false;
        for (Choice choice : choices) {
            List<RawObjectiveValue> values = calculator.of(choice.clusters(), Demand.of(choice.component()));
            boolean anyKnown = values.stream().anyMatch(value -> value.value() != null);
            if (anyKnown && mayDiffer(values)) {
                return Optional.empty();
            }
            known |= anyKnown;
        }

        if (known) {
            return Optional.of(new IdleWeight(objective, Optional.empty()));
        }
        if (qos.whenUnknown() == UnknownValuePolicy.Exclude
                || calculator.metrics().isEmpty()) {
            return Optional.empty(); // the weight rules all clusters out, or only a newer version knows it
        }
        String metric = mainMetric(objective, calculator);
        return Optional.of(new IdleWeight(objective, Optional.of(metric)));
    }

    private static boolean mayDiffer(List<RawObjectiveValue> values) {
        return values.stream().anyMatch(value -> value.live() != null)
                || values.stream().map(RawObjectiveValue::comparable).distinct().count() > 1;
    }

    /** Returns the metric that is enough to give an objective a value. */
    private static String mainMetric(Objective objective, ObjectiveCalculator calculator) {
        Metric main = Map.of(
                        Objective.cost, Metric.COST, Objective.energy, Metric.POWER, Objective.carbon, Metric.CARBON)
                .get(objective);
        return main == null ? calculator.metrics().get(0) : main.id();
    }
}
