package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Turns the links between clusters into Kubernetes objects. Which copy answers is decided elsewhere, the same for every
 * driver. Two clusters are linked only if they have the same driver.
 */
public interface ConnectivityDriver {
    String NEEDS_ONE_NETWORK = "a headless Service needs both clusters in one network";

    /** Returns the way from one cluster to another; empty = what the two declare gives none. */
    Optional<Way> way(ClusterNetwork from, ClusterNetwork to);

    /**
     * Returns the objects that a cluster needs so that others can call its copy of a Service.
     *
     * @param here the cluster of the copy
     * @param ways the ways on which the callers come
     * @param wanted whether this copy is meant to answer now; if not, it is being prepared or replaced
     */
    List<ObjectNode> offer(ProvidedService service, ClusterNetwork here, Set<Way> ways, boolean wanted);

    /**
     * Returns the objects that give the caller's Service its endpoints.
     *
     * @param links one link or more, all for the same Service. A way may be {@link Way#LOCAL}
     */
    List<ObjectNode> lead(List<ServiceLink> links);

    /**
     * Says why a headless Service cannot be called on a way that carries other Services; empty = it can. Its callers
     * get only addresses from DNS, so they cannot use other ports.
     */
    default Optional<String> whyNotHeadless(ClusterNetwork from, ClusterNetwork to, Way way) {
        return way.isExposed() ? Optional.of(NEEDS_ONE_NETWORK) : Optional.empty();
    }

    /**
     * Returns the Service that callers use while no copy in their own cluster answers.
     *
     * @param besideCopy whether a copy runs in that cluster, whose Service this one replaces for the time
     */
    default ObjectNode standIn(ProvidedService service, boolean besideCopy) {
        return LinkServices.standIn(service, besideCopy);
    }

    /** Whether something else than QONNECT finds the endpoints, in every cluster that exports the Service. */
    default boolean findsEndpoints() {
        return false;
    }
}
