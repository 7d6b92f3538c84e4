package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.istio.IstioDriver;
import io.qonnect.planner.connectivity.istio.TrafficRuleRenderer;
import io.qonnect.planner.connectivity.service.ServiceDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans what one Service needs in a cluster with an Istio driver, apart from the endpoints that proxies call. */
record MeshLinkPlanner(ServiceUsage usage, ClusterNetwork local, LinkPlanningContext context) {

    /** Returns the copied and the generated traffic rules. */
    List<ObjectNode> rules(List<CallTarget> targets) {
        ProvidedService service = usage.service();
        List<ObjectNode> rules =
                new ArrayList<>(TrafficRuleRenderer.copies(service, usage.rulesToCopy(local.cluster()), local));
        List<ClusterNetwork> called =
                targets.stream().map(target -> target.link().to()).distinct().toList();
        List<ClusterNetwork> lost = usage.lostProviders().stream()
                .filter(cluster ->
                        cluster.driver() == local.driver() && !cluster.equals(local) && !called.contains(cluster))
                .toList();
        if (!lost.isEmpty() && !called.isEmpty()) {
            TrafficRuleRenderer.avoiding(service, lost, called).ifPresent(rules::add);
        } else if (targets.stream()
                .anyMatch(target -> target.link().way() != NetworkPath.LOCAL || target.runnerUp() != null)) {
            TrafficRuleRenderer.defaultRule(service).ifPresent(rules::add);
        }
        return rules;
    }

    /** Returns the EndpointSlices for callers without a proxy, beside the links that only proxies follow. */
    List<ObjectNode> plainSlices(List<ServiceLink> links) {
        return ServiceDriver.slices(
                links.stream()
                        .filter(link -> !link.service().isHeadless()
                                && IstioDriver.isInMesh(link.service(), link.way(), link.to()))
                        .flatMap(link -> plainPath(local, link.to()).map(way -> link(way, link.to())).stream())
                        .toList(),
                true);
    }

    /** Returns the path for pods without a proxy; empty = there is none. A node port or load balancer is opened only if such pods may exist. */
    Optional<NetworkPath> plainPath(ClusterNetwork from, ClusterNetwork to) {
        return (from.equals(to) ? Optional.of(NetworkPath.LOCAL) : NetworkPath.plain(from, to))
                .filter(way -> !from.earlierAgent() && (!way.isExposed() || usage.hasPlainCalls(from.cluster())));
    }

    /** Whether calls may still come to a copy through this cluster's gateway. Proxies elsewhere switch later than their agents report, so a Draining copy counts. */
    boolean isCalledThroughGateway(Copy copy) {
        return (copy.state() == CopyState.Serving || copy.state() == CopyState.Draining)
                && !copy.claims()
                && usage.callers().stream()
                        .map(context::network)
                        .anyMatch(caller -> ConnectivityDrivers.pathBetween(caller, local)
                                .filter(way -> ConnectivityDrivers.crossesGateway(caller, local, way))
                                .isPresent());
    }

    List<ObjectNode> gatewayEntries() {
        return IstioDriver.gatewayEntries(link(NetworkPath.LOCAL, local));
    }

    private ServiceLink link(NetworkPath way, ClusterNetwork to) {
        return new ServiceLink(
                usage.service(),
                way,
                to,
                way.endpoints(context.endpoints(to.cluster(), usage.service().name()), to));
    }
}
