package io.qonnect.planner.connectivity.driver;

import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ServiceEndpoints;
import java.util.List;
import java.util.Optional;

/**
 * The destination of one cluster's calls to a Service.
 *
 * @param way the network path that the calls take
 * @param to the cluster that receives the calls
 * @param endpoints the ready endpoints in that cluster, as callers address them on this path
 */
public record ServiceLink(ProvidedService service, NetworkPath way, ClusterNetwork to, List<Endpoint> endpoints) {
    public ServiceLink {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * Returns why the destination has no endpoint that accepts calls; empty = it has one.
     *
     * @param atProvider what the called cluster reports for the Service
     * @param atCaller what the caller's cluster reports, including the addresses that it cannot connect to
     */
    public Optional<String> whyNoEndpoint(ServiceEndpoints atProvider, ServiceEndpoints atCaller) {
        String export = "Service " + service.linkName() + " in " + to.cluster();
        if (!endpoints.isEmpty()) {
            return endpoints.stream().map(Endpoint::address).allMatch(atCaller.closed()::contains)
                    ? Optional.of("the load balancer of " + export + " accepts no connections at "
                            + endpoints.get(0).address() + " from the caller's cluster")
                    : Optional.empty();
        }
        if (atProvider.pods().isEmpty()) {
            return Optional.of("Service " + service.name() + " has no ready pod in " + to.cluster());
        }
        return Optional.of(
                way == NetworkPath.LOAD_BALANCER
                        ? "the load balancer of " + export + " has no address"
                        : export + " has no address that other clusters can use");
    }
}
