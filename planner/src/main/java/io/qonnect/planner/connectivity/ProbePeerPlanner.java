package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.istio.IstioDriver;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans the addresses that a cluster's agent probes, to check the network path to each other cluster and measure its
 * latency.
 */
public final class ProbePeerPlanner {
    /**
     * Maximum number of addresses to probe. An agent can try this many before a measurement expires, even if no address
     * answers.
     */
    private static final int MAX_ADDRESSES = 64;

    private ProbePeerPlanner() {}

    /**
     * Returns the addresses that a cluster's agent probes; empty = the cluster has no connectivity driver and
     * {@code addresses} is empty.
     *
     * @param probes endpoints of the probe port of each cluster's agent
     * @param addresses further addresses to which applications need round-trip times, the most important first
     */
    public static Optional<ProbePeers> plan(
            ClusterNetwork localNetwork,
            Collection<ClusterNetwork> all,
            Function<String, ServiceEndpoints> probes,
            List<String> addresses) {
        Stream<ProbePeers.Peer> named = addresses.stream().limit(MAX_ADDRESSES).map(ProbePeers.Peer::at);
        if (localNetwork.driver() == ConnectivityDriverType.VALUES) {
            return addresses.isEmpty() ? Optional.empty() : Optional.of(new ProbePeers(named.toList(), true));
        }
        Stream<ProbePeers.Peer> agents = all.stream()
                .filter(to -> !to.cluster().equals(localNetwork.cluster()))
                .flatMap(to -> ConnectivityDrivers.pathBetween(localNetwork, to)
                        .flatMap(way -> peer(localNetwork, to, way, probes.apply(to.cluster())))
                        .stream());
        return Optional.of(new ProbePeers(Stream.concat(agents, named).toList(), false));
    }

    private static Optional<ProbePeers.Peer> peer(
            ClusterNetwork localNetwork, ClusterNetwork to, NetworkPath way, ServiceEndpoints probe) {
        if (ConnectivityDrivers.crossesGateway(localNetwork, to, way) && to.gateway() != null) {
            return Optional.ofNullable(to.gateway())
                    .map(gateway -> new ProbePeers.Peer(
                            to.cluster(), NetworkPath.GATEWAY.text(), gateway, IstioDriver.GATEWAY_PORT, true));
        }
        // the path that a mesh takes is unknown to the planner, so probe the direct path, if the clusters declare one
        return NetworkPath.plain(localNetwork, to)
                .flatMap(plain -> plain.endpoints(probe, to).stream()
                        .flatMap(endpoint -> endpoint.ports().values().stream()
                                .map(port -> new ProbePeers.Peer(
                                        to.cluster(), plain.text(), endpoint.address(), port, false)))
                        .findFirst());
    }
}
