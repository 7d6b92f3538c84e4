package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Turns the links between clusters into Kubernetes objects. Which copy receives the calls is decided elsewhere,
 * independently of the driver. Two clusters are linked only if they have the same driver.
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
     * Returns the objects that give the caller's Service its endpoints.
     *
     * @param links one link or more, all for the same Service. A link's path may be {@link NetworkPath#LOCAL}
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
     * Returns the Service that callers use while no copy in their own cluster receives calls.
     *
     * @param besideCopy whether a copy runs in that cluster, whose Service this one replaces temporarily
     */
    default ObjectNode standIn(ProvidedService service, boolean besideCopy) {
        return StandInServiceRenderer.standIn(service, besideCopy);
    }

    /**
     * Whether an external system, rather than QONNECT, discovers the endpoints in every cluster that exports the
     * Service.
     */
    default boolean findsEndpoints() {
        return false;
    }
}
