package io.qonnect.planner.lead;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.qos.filter.ClusterAttributes;
import io.qonnect.qos.filter.RejectionCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The registrations of all clusters, and the networks by which other clusters reach them. */
final class ClusterDirectory {
    private final Map<String, ClusterRegistration> registrations = new TreeMap<>();

    /** Each cluster's gateway address from the {@code cluster-profiles} topic. A registration can override it. */
    private final Map<String, ClusterNetwork> profiled = new TreeMap<>();

    private final Map<String, ClusterNetwork> networks = new TreeMap<>();
    private final Map<String, List<AddressRange>> podRanges = new HashMap<>();

    /** Each cluster's tier and labels as its profile has them. */
    private final Map<String, ClusterAttributes> profiledAttributes = new TreeMap<>();

    /**
     * Applies a cluster's registration; null removes the registration. Returns whether the change can affect
     * placements.
     */
    boolean register(String cluster, @Nullable ClusterRegistration registration) {
        ClusterRegistration old =
                registration == null ? registrations.remove(cluster) : registrations.put(cluster, registration);
        return updateNetwork(cluster)
                || old == null
                || registration == null
                || old.cordoned() != registration.cordoned()
                || old.draining() != registration.draining()
                || old.forced() != registration.forced()
                || old.revoked() != registration.revoked()
                || old.forgotten() != registration.forgotten();
    }

    /**
     * Stores the gateway address and the labels from a {@link ClusterProfile}. Returns whether this changes how other clusters reach
     * the cluster.
     */
    boolean profile(ClusterProfile profile) {
        String cluster = profile.cluster();
        profiledAttributes.put(cluster, ClusterAttributes.of(profile));
        profiled.put(
                cluster, new ClusterNetwork(cluster, profile.gatewayAddress(), Connectivity.NONE, List.of(), false));
        return updateNetwork(cluster);
    }

    /**
     * Recomputes the network settings by which other clusters reach the given cluster. Returns whether the settings
     * changed.
     */
    private boolean updateNetwork(String cluster) {
        ClusterNetwork before = network(cluster);
        ClusterNetwork now = profiled.getOrDefault(cluster, ClusterNetwork.unknown(cluster))
                .with(registrations.get(cluster))
                .withPodRanges(podRanges.getOrDefault(cluster, List.of()));
        networks.put(cluster, now);
        return !now.equals(before);
    }

    /** Stores the ranges of a cluster's pods. Returns whether they have changed. */
    boolean setPodRanges(String cluster, List<AddressRange> ranges) {
        podRanges.put(cluster, ranges);
        return updateNetwork(cluster);
    }

    ClusterNetwork network(String cluster) {
        ClusterNetwork network = networks.get(cluster);
        return network == null ? ClusterNetwork.unknown(cluster) : network;
    }

    Set<String> registered() {
        return Collections.unmodifiableSet(registrations.keySet());
    }

    /** Returns why the registration of a cluster forbids new copies; null = new copies are allowed. */
    @Nullable
    ExclusionReason closed(String cluster) {
        ClusterRegistration registration = registrations.get(cluster);
        if (registration == null) {
            return new ExclusionReason(RejectionCode.NOT_REGISTERED, cluster + " is not registered");
        }
        if (registration.draining()) {
            return new ExclusionReason(RejectionCode.CORDONED, whyDrained(registration));
        }
        return registration.closed() ? new ExclusionReason(RejectionCode.CORDONED, cluster + " is cordoned") : null;
    }

    /** Returns why copies must leave a cluster; empty = they may stay. */
    Optional<LeaveReason> leaving(String cluster) {
        ClusterRegistration registration = registrations.get(cluster);
        if (registration != null && !registration.draining()) {
            return Optional.empty();
        }
        return Optional.of(new LeaveReason(
                LeaveReason.Kind.Drain,
                registration == null ? cluster + " is not registered any more" : whyDrained(registration)));
    }

    private static String whyDrained(ClusterRegistration registration) {
        return registration.name() + (registration.revoked() ? " is revoked" : " is being drained");
    }

    boolean revoked(String cluster) {
        ClusterRegistration registration = registrations.get(cluster);
        return registration != null && registration.revoked();
    }

    boolean forgotten(String cluster) {
        ClusterRegistration registration = registrations.get(cluster);
        return registration != null && registration.forgotten();
    }

    boolean forced(String cluster) {
        ClusterRegistration registration = registrations.get(cluster);
        return registration != null && registration.draining() && registration.forced();
    }

    /** Returns the tier and the labels of a cluster; empty = it is not registered. */
    Optional<ClusterAttributes> attributes(String cluster) {
        return Optional.ofNullable(registrations.get(cluster))
                .map(registration -> profiledAttributes
                        .getOrDefault(
                                cluster,
                                new ClusterAttributes(cluster, Tier.UNKNOWN, Map.of(), List.of(), false, Set.of()))
                        .with(registration));
    }
}
