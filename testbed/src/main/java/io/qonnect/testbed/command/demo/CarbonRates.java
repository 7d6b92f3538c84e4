package io.qonnect.testbed.command.demo;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The carbon per hour of the components that have moved, in the clusters that they left and in their new ones. Both are
 * charged at the values of the same moment. A total of the first seconds would mostly count the time in which both
 * copies ran.
 *
 * @param before grams per hour
 * @param after grams per hour
 */
record CarbonRates(List<String> components, double before, double after) {
    /** Returns the rates for a step; empty if nothing moved, or if a cluster's carbon or power is unknown. */
    static Optional<CarbonRates> of(
            ApplicationSpec spec, StepResult step, Map<String, ClusterProfile> profiles, Instant at) {
        List<ComponentSpec> moved = spec.components().stream()
                .filter(component -> !Objects.equals(
                        step.before().get(component.name()), step.placements().get(component.name())))
                .toList();
        Map<String, ClusterProfile> present = new TreeMap<>();
        profiles.forEach((cluster, profile) -> present.put(cluster, profile.at(at)));
        double before = moved.stream()
                .mapToDouble(component -> grams(component, step.before(), present))
                .sum();
        double after = moved.stream()
                .mapToDouble(component -> grams(component, step.placements(), present))
                .sum();
        return before > 0 && !Double.isNaN(after)
                ? Optional.of(
                        new CarbonRates(moved.stream().map(ComponentSpec::name).toList(), before, after))
                : Optional.empty();
    }

    /** Returns the grams per hour of a component in its place; NaN = unknown. */
    private static double grams(
            ComponentSpec component, Map<String, String> places, Map<String, ClusterProfile> profiles) {
        ClusterProfile profile = profiles.get(places.getOrDefault(component.name(), ""));
        return profile == null
                ? Double.NaN
                : Objects.requireNonNullElse(
                        ChargeCalculator.forCandidates(component, profiles.values())
                                .perHour(Demand.of(component), profile)
                                .total()
                                .grams(),
                        Double.NaN);
    }
}
