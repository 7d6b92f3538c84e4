package io.qonnect.testbed.simulation.operators;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.testbed.simulation.model.ClusterFactory;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Simulates operators who register, cordon, drain and uncordon clusters. */
public final class SimClusterAdministrators {
    private final SimEnvironment world;
    private final Map<String, ClusterRegistration> registrations = new TreeMap<>();

    /** The cluster that stays drained for the rest of the run; null = none. */
    private @Nullable String drainedCluster;

    public SimClusterAdministrators(SimEnvironment world) {
        this.world = world;
    }

    public ClusterRegistration firstRegistration(ClusterProfile template) {
        return ClusterFactory.registration(template)
                .withConnectivity(
                        world.linked ? new Connectivity(null, "flat", null, Map.of(), null) : Connectivity.NONE);
    }

    /** Keeps a registration that is published later. */
    void prepare(ClusterRegistration registration) {
        registrations.put(registration.name(), registration);
    }

    public ClusterRegistration registration(String cluster) {
        return Objects.requireNonNull(registrations.get(cluster));
    }

    public void cordon(String cluster) {
        publish(registration(cluster).asCordoned());
    }

    public void drain(String cluster) {
        publish(registration(cluster).asDraining());
    }

    public void open(String cluster) {
        if (registration(cluster).closed()) {
            publish(registration(cluster).asOpen());
        }
    }

    /**
     * Uncordons all clusters after the fault phase. In some runs, one cluster is then drained permanently. That
     * cluster's tier must have other clusters in which every component can start.
     */
    public void settle() {
        List.copyOf(registrations.keySet()).forEach(this::open);
        for (ClusterRegistration one : registrations.values()) {
            boolean others = registrations.values().stream()
                            .filter(r -> r.tier() == one.tier())
                            .count()
                    > 1;
            boolean hasBroken = world.brokenCluster != null && world.brokenCluster.tier() == one.tier();
            if (others && world.engine.chance("operators", 0.05) && !hasBroken) {
                drainedCluster = one.name();
            }
        }
        if (drainedCluster != null) {
            drain(drainedCluster);
        }
    }

    /** Returns the cluster that is drained permanently; null = none. */
    public @Nullable String drainedCluster() {
        return drainedCluster;
    }

    public void publish(ClusterRegistration registration) {
        world.engine.trace(() -> "registration of " + registration.name()
                + (registration.draining() ? ": drain" : registration.cordoned() ? ": cordon" : ": open")
                + (world.spread ? " " + registration.labels() : ""));
        registrations.put(registration.name(), registration);
        world.log.append(SimKafkaTopics.CLUSTERS, registration.name(), registration);
    }
}
