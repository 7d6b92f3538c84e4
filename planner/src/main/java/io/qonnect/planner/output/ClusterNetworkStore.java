package io.qonnect.planner.output;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.lead.RoundTripTimeStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds the clusters' networks and distances for the planning of links, and whether their reports are read. */
final class ClusterNetworkStore {

    private final Map<String, ClusterNetwork> networks = new TreeMap<>();
    private final Map<String, List<AddressRange>> podRanges = new HashMap<>();

    private final Map<String, ServiceEndpoints> probes = new HashMap<>();

    /** Clusters whose agents announce in their heartbeats that they can apply {@link Links} records, each with whether it takes those of a mesh. */
    private final Map<String, Boolean> linkCapableClusters = new HashMap<>();

    /** Clusters whose reports were read to their end in this leadership term. */
    private final Set<String> caughtUp = new HashSet<>();

    /** The last known round-trip times. Its clock stands still, so that an offline site keeps its nearest provider. */
    private final RoundTripTimeStore distances = new RoundTripTimeStore();

    /** Stores a cluster's registration; null = the cluster was removed. Returns whether {@link #network} has changed. */
    boolean register(String cluster, @Nullable ClusterRegistration registration) {
        ClusterNetwork before = network(cluster);
        if (registration == null || registration.revoked()) {
            networks.remove(cluster);
        } else {
            networks.put(cluster, ClusterNetwork.of(registration));
        }
        return !before.equals(network(cluster));
    }

    /** Stores the round-trip times that a registration declares. Returns whether any has changed. */
    boolean declareDistances(String cluster, @Nullable ClusterRegistration registration) {
        distances.declare(cluster, registration);
        return distances.advance(0);
    }

    /** Stores the round-trip times that a cluster has measured. Returns whether any has changed by more than noise. */
    boolean measureDistances(String cluster, NetworkReport report) {
        distances.measure(cluster, report, 0);
        return distances.advance(0);
    }

    /** Stores whether a cluster's agent can apply {@link Links}. Returns whether that has changed. */
    boolean setTakesLinks(String cluster, Heartbeat heartbeat) {
        return heartbeat.takesLinks()
                ? !Objects.equals(
                        linkCapableClusters.put(cluster, heartbeat.takesMeshLinks()), heartbeat.takesMeshLinks())
                : linkCapableClusters.remove(cluster) != null;
    }

    /** Stores the endpoints of an agent's probe port. Returns whether they have changed. */
    boolean setProbe(String cluster, ServiceEndpoints probe) {
        return !probe.equals(probes.put(cluster, probe));
    }

    /** Stores the ranges of a cluster's pods. Returns whether they have changed. */
    boolean setPodRanges(String cluster, List<AddressRange> ranges) {
        return !ranges.equals(Objects.requireNonNullElse(podRanges.put(cluster, ranges), List.of()));
    }

    void markCaughtUp(String cluster) {
        caughtUp.add(cluster);
    }

    void startTerm() {
        caughtUp.clear();
    }

    boolean isCaughtUp(String cluster) {
        return caughtUp.contains(cluster);
    }

    /** Returns the registered clusters, ordered by name. */
    Set<String> registered() {
        return networks.keySet();
    }

    /** Returns a cluster's network settings. Its registered settings are ignored unless its agent can apply {@link Links} records. */
    ClusterNetwork network(String cluster) {
        Boolean takesMeshLinks = linkCapableClusters.get(cluster);
        return takesMeshLinks != null
                ? declared(cluster).withEarlierAgent(!takesMeshLinks)
                : ClusterNetwork.unknown(cluster);
    }

    /** Returns a cluster's registered network settings, whatever its agent can apply. */
    ClusterNetwork declared(String cluster) {
        ClusterNetwork declared = networks.get(cluster);
        return declared == null
                ? ClusterNetwork.unknown(cluster)
                : declared.withPodRanges(podRanges.getOrDefault(cluster, List.of()));
    }

    ServiceEndpoints probe(String cluster) {
        return probes.getOrDefault(cluster, ServiceEndpoints.NONE);
    }

    RoundTripTimeStore distances() {
        return distances;
    }
}
