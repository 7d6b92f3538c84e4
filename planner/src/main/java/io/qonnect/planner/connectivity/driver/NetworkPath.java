package io.qonnect.planner.connectivity.driver;

import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Route;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import java.util.List;
import java.util.Optional;

/** The network paths that calls can take from one cluster to another. */
public enum NetworkPath {
    LOCAL(Route.LOCAL),
    PODS("pod addresses"),
    NODE_PORTS("node ports"),
    LOAD_BALANCER("load balancer"),
    GATEWAY("east-west gateway"),
    MESH("Istio's mesh"),
    CLUSTER_SET("cluster set");

    private final String text;

    NetworkPath(String text) {
        this.text = text;
    }

    /** Returns the display name. */
    public String text() {
        return text;
    }

    /**
     * Returns the path that needs no mesh: pod addresses within one network, else the node ports or load balancer that
     * the target exposes.
     */
    public static Optional<NetworkPath> plain(ClusterNetwork from, ClusterNetwork to) {
        if (from.connectivity().sharesNetworkWith(to.connectivity())) {
            return Optional.of(PODS);
        }
        return Optional.ofNullable(to.connectivity().expose())
                .map(exposure -> exposure == ServiceExposureMode.NODES ? NODE_PORTS : LOAD_BALANCER);
    }

    /** Whether the path ends at a node port or load balancer rather than at a pod. */
    public boolean isExposed() {
        return this == NODE_PORTS || this == LOAD_BALANCER;
    }

    /**
     * Returns the endpoints that callers use on this path. If the target cluster's gateway is an IP address, it
     * replaces the node addresses. Addresses that are not valid for a Service are dropped, because remote agents report
     * them.
     */
    public List<Endpoint> endpoints(ServiceEndpoints reported, ClusterNetwork to) {
        String gateway = to.gateway();
        boolean translated = this == NODE_PORTS && gateway != null && IpAddressCheck.isUsable(gateway);
        return (isExposed() ? reported.exposed() : reported.pods())
                .stream()
                        .map(endpoint -> translated && gateway != null ? endpoint.at(gateway) : endpoint)
                        .filter(endpoint -> IpAddressCheck.isUsable(endpoint.address()))
                        .distinct()
                        .toList();
    }
}
