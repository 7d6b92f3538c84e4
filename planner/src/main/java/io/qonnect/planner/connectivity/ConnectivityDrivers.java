package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.istio.IstioDriver;
import io.qonnect.planner.connectivity.mcs.McsDriver;
import io.qonnect.planner.connectivity.service.ServiceDriver;
import java.util.List;
import java.util.Optional;

/** Selects a cluster's {@link ConnectivityDriver}, and finds the network paths between clusters. */
public final class ConnectivityDrivers {
    private ConnectivityDrivers() {}

    /**
     * Returns the driver that renders a cluster's objects for cross-cluster calls; empty = the cluster has no driver.
     */
    static Optional<ConnectivityDriver> of(ClusterNetwork network) {
        return switch (network.driver()) {
            case VALUES -> Optional.empty();
            case SERVICE -> Optional.of(new ServiceDriver());
            case ISTIO -> Optional.of(new IstioDriver(false));
            case ISTIO_MULTICLUSTER -> Optional.of(new IstioDriver(true));
            case MCS -> Optional.of(new McsDriver());
        };
    }

    /** Returns the network path for calls from one cluster to another; empty = there is none. */
    public static Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to) {
        if (from.cluster().equals(to.cluster())) {
            return Optional.of(NetworkPath.LOCAL);
        }
        return areCompatible(from, to) ? of(from).flatMap(driver -> driver.pathBetween(from, to)) : Optional.empty();
    }

    /** Returns the network path for calls to a Service; empty = there is none. */
    public static Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to, ProvidedService service) {
        return pathBetween(from, to)
                .filter(way -> !service.isHeadless() || whyNotHeadless(from, to).isEmpty())
                .filter(way -> !service.mesh().inForce()
                        || whyNeedsMesh(from, to, service, false).isEmpty());
    }

    /** Whether two drivers can link their clusters. Those that write EndpointSlices all can, at least outside the mesh. */
    private static boolean areCompatible(ClusterNetwork from, ClusterNetwork to) {
        return from.driver() == to.driver() || (writesSlices(from) && writesSlices(to));
    }

    private static boolean writesSlices(ClusterNetwork cluster) {
        return cluster.driver().kinds().contains(LinkObjectKind.ENDPOINT_SLICE);
    }

    /** Returns the destination of one cluster's calls in another; empty = there is no path. */
    static Optional<ServiceLink> link(
            ClusterNetwork from, ClusterNetwork to, ProvidedService service, ServiceEndpoints reported) {
        boolean withoutProxies =
                !reported.pods().isEmpty() && reported.pods().stream().allMatch(pod -> pod.identity() == null);
        return pathBetween(from, to, service)
                .map(way -> withoutProxies && crossesGateway(from, to, way)
                        ? NetworkPath.plain(from, to).orElse(way)
                        : way)
                .map(way -> new ServiceLink(service, way, to, way.endpoints(reported, to)));
    }

    /** Whether a path leads through an east-west gateway, which passes on only mutual TLS. */
    static boolean crossesGateway(ClusterNetwork from, ClusterNetwork to, NetworkPath way) {
        return way == NetworkPath.GATEWAY || (way == NetworkPath.MESH && from.isKnownApartFrom(to));
    }

    /** Returns why the path between two clusters would change the answers of a Service, because it leaves the mesh. */
    static Optional<String> whyNeedsMesh(
            ClusterNetwork from, ClusterNetwork to, ProvidedService service, boolean strictByDefault) {
        return service.mesh()
                .whyNeedsMesh(strictByDefault)
                .filter(why -> writesSlices(from)
                        && pathBetween(from, to)
                                .filter(way -> way != NetworkPath.LOCAL
                                        && !(from.driver().isIstio() && IstioDriver.isInMesh(service, way, to)))
                                .isPresent())
                .map(why -> why + ", which needs " + (service.isHeadless() ? "a Service with a ClusterIP and " : "")
                        + "the driver istio in both clusters, with one network or an east-west gateway");
    }

    private static Optional<String> whyNotHeadless(ClusterNetwork from, ClusterNetwork to) {
        return pathBetween(from, to)
                .filter(way -> way != NetworkPath.LOCAL)
                .flatMap(way -> of(from).flatMap(driver -> driver.whyNotHeadless(from, to, way)));
    }

    /**
     * Returns why calls cannot pass over a link yet, as a sentence without a full stop; empty = no known obstacle.
     *
     * @param atProvider what the called cluster reports for the Service
     * @param atCaller what the caller's cluster reports for the Service
     * @param servingCopies number of clusters that export the Service now, which a ServiceImport is expected to list
     */
    public static Optional<String> whyUnreachable(
            ServiceLink link, ServiceEndpoints atProvider, ServiceEndpoints atCaller, int servingCopies) {
        return switch (link.way()) {
            case CLUSTER_SET -> McsDriver.whyNotImported(link, atProvider, atCaller, servingCopies);
            // assume that the path works: no Kubernetes object shows from which clusters istiod has read endpoints
            case MESH -> Optional.empty();
            case LOCAL ->
                of(link.to()).filter(ConnectivityDriver::findsEndpoints).isPresent()
                        ? Optional.empty()
                        : link.whyNoEndpoint(atProvider, atCaller);
            case PODS, NODE_PORTS, LOAD_BALANCER, GATEWAY -> link.whyNoEndpoint(atProvider, atCaller);
        };
    }

    /** Returns why there is no network path to a Service, as a sentence without a full stop. */
    public static String whyNoPath(ClusterNetwork from, ClusterNetwork to, ProvidedService service) {
        return whyNotHeadless(from, to)
                .filter(why -> service.isHeadless())
                .or(() -> whyNeedsMesh(from, to, service, false))
                .orElseGet(() -> whyNoPath(from, to));
    }

    /** Returns why there is no network path from one cluster to another, as a sentence without a full stop. */
    public static String whyNoPath(ClusterNetwork from, ClusterNetwork to) {
        for (ClusterNetwork one : List.of(from, to)) {
            if (one.driver() == ConnectivityDriverType.VALUES) {
                return one.cluster() + " declares neither network nor expose";
            }
        }
        if (!areCompatible(from, to)) {
            return from.cluster() + " has the driver " + from.driver().id() + ", and " + to.cluster() + " has "
                    + to.driver().id();
        }
        Optional<String> obstacle = whyNotHeadless(from, to)
                .or(() -> from.overlapWith(to).map(both -> "the addresses of their pods overlap: " + both));
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        return "the two are not in one network, and " + to.cluster() + " declares no "
                + (from.driver().isIstio() && to.driver().isIstio() ? "gateway with its network" : "expose");
    }
}
