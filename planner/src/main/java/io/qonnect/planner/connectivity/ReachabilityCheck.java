package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Determines from the agents' reports whether the calls to one application's Services arrive. Reasons are sentences
 * without a full stop. Both the lead and the command line use this check.
 *
 * @param reports the reports on the application's cross-cluster links, by cluster
 * @param networks returns the network of a cluster
 */
public record ReachabilityCheck(Map<String, LinkReport> reports, Function<String, ClusterNetwork> networks) {

    /** Returns the routes that a cluster has applied for a Service. */
    public List<ServiceRoute> routes(String cluster, String service) {
        return Stream.ofNullable(reports.get(cluster))
                .flatMap(report -> report.routes().stream())
                .filter(route -> route.service().equals(service))
                .toList();
    }

    /** Returns why the clusters' declared networks provide no path to a Service; empty = there is a path. */
    public Optional<String> whyNoPath(ProvidedService service, String from, String to) {
        ClusterNetwork caller = networks.apply(from);
        ClusterNetwork provider = networks.apply(to);
        return ConnectivityDrivers.pathBetween(caller, provider, service).isPresent()
                ? Optional.empty()
                : Optional.of(ConnectivityDrivers.whyNoPath(caller, provider, service));
    }

    /**
     * Returns why calls from the cluster {@code from} would not reach the Service's pods in the cluster {@code to};
     * empty = no known obstacle.
     *
     * @param serving number of clusters that export the Service now, which a ServiceImport is expected to list
     */
    public Optional<String> whyUnreachable(ProvidedService service, String from, String to, int serving) {
        ServiceEndpoints offered = endpoints(to, service.name());
        Optional<ServiceLink> link =
                ConnectivityDrivers.link(networks.apply(from), networks.apply(to), service, offered);
        if (link.isEmpty()) {
            return whyNoPath(service, from, to);
        }
        return ConnectivityDrivers.whyUnreachable(link.get(), offered, endpoints(from, service.name()), serving)
                .map(why -> problem(to).orElse(why));
    }

    /** Returns why calls over an applied route would not arrive; empty = no known obstacle. */
    public Optional<String> whyUnreachable(ProvidedService service, String from, ServiceRoute route, int serving) {
        // Trust a route within the caller's own cluster unless the route is known to have no endpoints. The agent
        // reports the endpoints of local pods only during a move, so there is usually nothing to check.
        Optional<String> why = route.cluster().equals(from) && !route.empty()
                ? Optional.empty()
                : whyUnreachable(service, from, route.cluster(), serving);
        return why.isEmpty() && route.empty() ? Optional.of(notApplied(from)) : why;
    }

    /**
     * Whether calls from one cluster reach a Service in another. Calls within a cluster are assumed to arrive if the
     * Service is not exported, because its endpoints are then not reported.
     */
    public boolean isReachable(ProvidedService service, String from, String to) {
        return (from.equals(to) && !isExported(to, service.name()))
                || whyUnreachable(service, from, to, 1).isEmpty();
    }

    /**
     * Whether a cluster leaves the discovery of remote endpoints to an Istio mesh or the Multi-Cluster Services API.
     * These see a moving component's new copy only once it serves, so its endpoints cannot be checked earlier.
     */
    public boolean findsEndpoints(String cluster) {
        return ConnectivityDrivers.of(networks.apply(cluster))
                .filter(ConnectivityDriver::findsEndpoints)
                .isPresent();
    }

    /**
     * Returns the message for a cluster whose routing of cross-cluster calls is out of date: its agent's error if there
     * is one, else a general sentence.
     */
    public String notApplied(String cluster) {
        return problem(cluster).orElse(cluster + " has not applied its newest links");
    }

    /** Returns the error that keeps a cluster's agent from applying cross-cluster links; empty = there is no error. */
    public Optional<String> problem(String cluster) {
        return Optional.ofNullable(reports.get(cluster))
                .map(LinkReport::problem)
                .map(problem -> "the links in " + cluster + " are refused: " + problem);
    }

    public boolean isExported(String cluster, String service) {
        LinkReport report = reports.get(cluster);
        return report != null && report.exports().containsKey(service);
    }

    public ServiceEndpoints endpoints(String cluster, String service) {
        LinkReport report = reports.get(cluster);
        return report == null ? ServiceEndpoints.NONE : report.exports().getOrDefault(service, ServiceEndpoints.NONE);
    }
}
