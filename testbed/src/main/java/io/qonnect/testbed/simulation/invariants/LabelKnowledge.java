package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.testbed.simulation.model.FleetLabels;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What each lead has read of the clusters' labels. A change reaches the lead twice, in the registration and later in the
 * profile, and the lead may go by either in between.
 */
public final class LabelKnowledge {
    private final Map<String, ClusterRegistration> registrations = new HashMap<>();
    private final Map<String, ClusterProfile> profiles = new HashMap<>();

    public void read(String lead, ClusterRegistration registration) {
        registrations.put(lead + "/" + registration.name(), registration);
    }

    public void read(String lead, ClusterProfile profile) {
        profiles.put(lead + "/" + profile.cluster(), profile);
    }

    /** Returns the value of a label; empty = the lead has read none, or two different ones. */
    Optional<String> value(String lead, String cluster, String label) {
        ClusterProfile profile = profiles.get(lead + "/" + cluster);
        return Optional.ofNullable(registrations.get(lead + "/" + cluster))
                .map(registration -> registration.labels().get(label))
                .filter(value ->
                        profile == null || value.equals(profile.labels().get(label)));
    }

    boolean drains(String lead, String cluster) {
        ClusterRegistration registration = registrations.get(lead + "/" + cluster);
        return registration != null && registration.draining();
    }

    /** Whether all that a lead has read says that a component may stay in a cluster. */
    boolean mayStay(String lead, String cluster, ComponentSpec component) {
        ClusterRegistration registration = registrations.get(lead + "/" + cluster);
        return registration != null
                && !registration.draining()
                && matches(component, registration)
                && declared(component).keySet().stream()
                        .allMatch(label -> value(lead, cluster, label).isPresent());
    }

    /** Whether a component's tiers and affinity allow a cluster. */
    public static boolean matches(ComponentSpec component, ClusterRegistration cluster) {
        return component.tiers().contains(cluster.tier())
                && component.affinity().allows(cluster.name())
                && cluster.labels().entrySet().containsAll(declared(component).entrySet());
    }

    /** Returns the labels of a selector that operators declare. The label of the nodes must stop no copy, and is back after the faults. */
    private static Map<String, String> declared(ComponentSpec component) {
        return component
                .affinity()
                .withoutLabels(label -> label.getKey().equals(FleetLabels.ARCH))
                .matchLabels();
    }
}
