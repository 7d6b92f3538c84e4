package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Renders the Kubernetes objects that carry calls from one cluster to a Service in another. Which copy receives the
 * calls is decided elsewhere, independently of the driver.
 */
public interface ConnectivityDriver {
    String NEEDS_ONE_NETWORK = "a headless Service needs both clusters in one network";

    /** Returns the network path from one cluster to another; empty = their declared networks provide none. */
    Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to);

    /**
     * Returns the objects that a cluster needs so that others can call its copy of a Service.
     *
     * @param localNetwork the cluster of the copy
     * @param ways the network paths that the callers use
     * @param wanted whether this copy should receive calls now; if not, it is being prepared or replaced
     */
    List<ObjectNode> providerObjects(
            ProvidedService service, ClusterNetwork localNetwork, Set<NetworkPath> ways, boolean wanted);

    /**
     * Returns the objects, such as EndpointSlices, that lead the Service in the caller's cluster to the called pods.
     *
     * @param links the destinations, at least one and all for the same Service; one may be in the caller's own cluster
     *     ({@link NetworkPath#LOCAL})
     */
    List<ObjectNode> callerObjects(List<ServiceLink> links);

    /**
     * Returns why a headless Service cannot be called over a path that works for other Services; empty = the path
     * works. Callers of a headless Service get only addresses from DNS, so the path must not change the port numbers.
     */
    default Optional<String> whyNotHeadless(ClusterNetwork from, ClusterNetwork to, NetworkPath networkPath) {
        return networkPath.isExposed() ? Optional.of(NEEDS_ONE_NETWORK) : Optional.empty();
    }

    /**
     * Returns a Service for the caller's cluster that has the called Service's name but leads to another cluster.
     *
     * @param besideCopy whether the original Service is deployed in the caller's cluster too, and is replaced
     *     temporarily
     */
    default ObjectNode standIn(ProvidedService service, boolean besideCopy) {
        return StandInServiceRenderer.standIn(service, besideCopy);
    }

    /**
     * Whether a mesh or a Multi-Cluster Services implementation discovers the endpoints in other clusters. If false,
     * QONNECT copies them from the agents' reports.
     */
    default boolean findsEndpoints() {
        return false;
    }
}
