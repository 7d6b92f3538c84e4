package io.qonnect.planner.connectivity.driver;

import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.IpAddressParser;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.link.ServiceRoute;
import java.util.List;
import java.util.Optional;

/** The network paths that calls can take from one cluster to another. */
public enum NetworkPath {
    LOCAL(ServiceRoute.LOCAL),
    PODS("pod addresses"),
    NODE_PORTS("node ports"),
    LOAD_BALANCER("load balancer"),
    GATEWAY("east-west gateway"),
    MESH(ServiceRoute.MESH),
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
        if (from.reachesPodsOf(to)) {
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
     * Returns the endpoints that callers use on this path. For node ports, the target cluster's gateway address
     * replaces the node addresses if it is an IP address and not Istio's. Invalid and loopback addresses are dropped, because the
     * report comes from another cluster and is not trusted.
     */
    public List<Endpoint> endpoints(ServiceEndpoints reported, ClusterNetwork to) {
        String gateway = to.gateway();
        boolean translated = this == NODE_PORTS
                && !to.driver().isIstio()
                && gateway != null
                && IpAddressParser.isRemoteAddress(gateway);
        return (isExposed() ? reported.exposed() : reported.pods())
                .stream()
                        .map(endpoint -> translated && gateway != null ? endpoint.at(gateway) : endpoint)
                        .filter(endpoint -> IpAddressParser.isRemoteAddress(endpoint.address()))
                        .distinct()
                        .toList();
    }
}
