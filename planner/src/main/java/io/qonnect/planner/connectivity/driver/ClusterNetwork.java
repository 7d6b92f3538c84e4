package io.qonnect.planner.connectivity.driver;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The network settings that determine how a cluster and other clusters can call each other.
 *
 * @param gateway host or IP address at which other clusters reach its services; null = none
 * @param earlierAgent whether the agent is known to lack {@code Heartbeat.takesMeshLinks}
 */
public record ClusterNetwork(
        String cluster,
        @Nullable String gateway,
        Connectivity connectivity,
        List<AddressRange> podRanges,
        boolean earlierAgent) {
    /** Returns the network of a cluster of which nothing is known. */
    public static ClusterNetwork unknown(String cluster) {
        return new ClusterNetwork(cluster, null, Connectivity.NONE, List.of(), false);
    }

    /** Returns the network as a registration declares it. */
    public static ClusterNetwork of(ClusterRegistration declared) {
        return unknown(declared.name()).with(declared);
    }

    /**
     * Returns this network with the values that a registration declares. For a cluster that is not registered (null),
     * returns this network unchanged. A revoked cluster has neither a gateway nor a driver, so that no call is led to it.
     */
    public ClusterNetwork with(@Nullable ClusterRegistration declared) {
        if (declared == null) {
            return this;
        }
        if (declared.revoked()) {
            return unknown(cluster);
        }
        String address = declared.gatewayAddress();
        return new ClusterNetwork(
                cluster, address == null ? gateway : address, declared.connectivityOrNone(), podRanges, earlierAgent);
    }

    public ConnectivityDriverType driver() {
        return connectivity.effectiveDriver();
    }

    public ClusterNetwork withPodRanges(List<AddressRange> ranges) {
        return new ClusterNetwork(cluster, gateway, connectivity, ranges, earlierAgent);
    }

    public ClusterNetwork withEarlierAgent(boolean earlier) {
        return new ClusterNetwork(cluster, gateway, connectivity, podRanges, earlier);
    }

    /** Whether a pod's address in the other cluster leads to that pod, and not to one in this cluster. */
    public boolean reachesPodsOf(ClusterNetwork other) {
        return connectivity.sharesNetworkWith(other.connectivity)
                && overlapWith(other).isEmpty();
    }

    /** Names two ranges that overlap although both clusters declare one network; empty = there are none. */
    public Optional<String> overlapWith(ClusterNetwork other) {
        return connectivity.sharesNetworkWith(other.connectivity)
                ? podRanges.stream()
                        .flatMap(own -> other.podRanges.stream()
                                .filter(own::overlaps)
                                .map(range -> own.text() + " and " + range.text()))
                        .findFirst()
                : Optional.empty();
    }

    /** Whether both clusters declare networks, and these differ. */
    public boolean isKnownApartFrom(ClusterNetwork other) {
        return connectivity.network() != null
                && other.connectivity.network() != null
                && !connectivity.sharesNetworkWith(other.connectivity);
    }
}
