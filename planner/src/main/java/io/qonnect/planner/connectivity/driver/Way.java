package io.qonnect.planner.connectivity.driver;

import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Exposure;
import io.qonnect.kb.link.Route;
import io.qonnect.kb.link.ServiceEndpoints;
import java.util.List;
import java.util.Optional;

/** The ways that calls take from one cluster to another. */
public enum Way {
    LOCAL(Route.LOCAL),
    PODS("pod addresses"),
    NODE_PORTS("node ports"),
    LOAD_BALANCER("load balancer"),
    GATEWAY("east-west gateway"),
    MESH("Istio's mesh"),
    CLUSTER_SET("cluster set");

    private final String text;

    Way(String text) {
        this.text = text;
    }

    /** Returns the name that people read. */
    public String text() {
        return text;
    }

    /** Returns the way that needs no mesh: pod addresses in one network, else what the target exposes. */
    public static Optional<Way> plain(ClusterNetwork from, ClusterNetwork to) {
        if (from.connectivity().sharesNetworkWith(to.connectivity())) {
            return Optional.of(PODS);
        }
        return Optional.ofNullable(to.connectivity().expose())
                .map(exposure -> exposure == Exposure.NODES ? NODE_PORTS : LOAD_BALANCER);
    }

    /** Whether the way ends at a node port or load balancer, and not at a pod. */
    public boolean isExposed() {
        return this == NODE_PORTS || this == LOAD_BALANCER;
    }

    /**
     * Returns the endpoints that callers use on this way. A gateway with an IP address stands in for the nodes behind
     * it. Agents run on other machines, so addresses that no Service can have are left out.
     */
    public List<Endpoint> endpoints(ServiceEndpoints reported, ClusterNetwork to) {
        String gateway = to.gateway();
        boolean translated = this == NODE_PORTS && gateway != null && Addresses.isUsable(gateway);
        return (isExposed() ? reported.exposed() : reported.pods())
                .stream()
                        .map(endpoint -> translated && gateway != null ? endpoint.at(gateway) : endpoint)
                        .filter(endpoint -> Addresses.isUsable(endpoint.address()))
                        .distinct()
                        .toList();
    }
}
