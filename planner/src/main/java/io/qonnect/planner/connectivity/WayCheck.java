package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.Route;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.driver.Way;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Judges by the agents' reports whether the calls to one application's Services arrive. Reasons are sentences without
 * a full stop. The lead and the command line use the same judgement.
 *
 * @param reports the reports on the application's links, by cluster
 * @param networks returns the network of a cluster
 */
public record WayCheck(Map<String, LinkReport> reports, Function<String, ClusterNetwork> networks) {

    /** Returns the routes that a cluster has applied for a Service. */
    public List<Route> routes(String cluster, String service) {
        return Stream.ofNullable(reports.get(cluster))
                .flatMap(report -> report.routes().stream())
                .filter(route -> route.service().equals(service))
                .toList();
    }

    /** Says why the clusters' declarations give no way to a Service; empty = they give one. */
    public Optional<String> whyNoWay(ProvidedService service, String from, String to) {
        ClusterNetwork caller = networks.apply(from);
        ClusterNetwork provider = networks.apply(to);
        return ConnectivityDrivers.way(caller, provider, service).isPresent()
                ? Optional.empty()
                : Optional.of(ConnectivityDrivers.whyNoWay(caller, provider, service));
    }

    /**
     * Says why calls would not arrive at the pods that a cluster exports; empty = nothing is known against it.
     *
     * @param serving number of copies that are exported now
     */
    public Optional<String> whyNotCarrying(ProvidedService service, String from, String to, int serving) {
        ClusterNetwork provider = networks.apply(to);
        Optional<Way> way = ConnectivityDrivers.way(networks.apply(from), provider, service);
        if (way.isEmpty()) {
            return whyNoWay(service, from, to);
        }
        ServiceEndpoints offered = endpoints(to, service.name());
        ServiceLink link =
                new ServiceLink(service, way.get(), provider, way.get().endpoints(offered, provider));
        return ConnectivityDrivers.whyNotCarrying(link, offered, endpoints(from, service.name()), serving)
                .map(why -> problem(to).orElse(why));
    }

    /** Says why an applied route carries no calls; empty = nothing is known against it. */
    public Optional<String> whyNotCarrying(ProvidedService service, String from, Route route, int serving) {
        // pods in the caller's own cluster are exported only while they move
        Optional<String> why = route.cluster().equals(from) && !route.empty()
                ? Optional.empty()
                : whyNotCarrying(service, from, route.cluster(), serving);
        return why.isEmpty() && route.empty() ? Optional.of(notApplied(from)) : why;
    }

    /** Whether a cluster's calls arrive in another one, or may: endpoints in the own cluster need not be reported. */
    public boolean carries(ProvidedService service, String from, String to) {
        return (from.equals(to) && !isExported(to, service.name()))
                || whyNotCarrying(service, from, to, 1).isEmpty();
    }

    /** Whether a cluster's driver finds endpoints by itself, which it does only for copies that serve. */
    public boolean findsEndpoints(String cluster) {
        return ConnectivityDrivers.of(networks.apply(cluster))
                .filter(ConnectivityDriver::findsEndpoints)
                .isPresent();
    }

    /** Says why a cluster's links are not the newest ones. */
    public String notApplied(String cluster) {
        return problem(cluster).orElse(cluster + " has not applied its newest links");
    }

    /** Returns what keeps a cluster's agent from applying links; empty = nothing. */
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
