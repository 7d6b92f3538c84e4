package io.qonnect.client.status.risk;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.MeshObjectFinder;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds pods that run without the proxy which they should have, and lost clusters whose endpoints Istio keeps. */
record MeshRiskFinder(FederationView view, AppKey application, ApplicationSpec spec, Decision decision) {

    List<PlacementRisk> find() {
        return Stream.concat(
                        spec.components().stream().flatMap(this::missingProxies),
                        decision.copies().stream()
                                .filter(this::isLostWithExport)
                                .map(MeshRiskFinder::staleEndpoints))
                .toList();
    }

    private Stream<PlacementRisk> missingProxies(ComponentSpec component) {
        List<Copy> copies = decision.copies().stream()
                .filter(copy -> copy.component().equals(component.name()))
                .toList();
        Set<String> proxiedElsewhere = copies.stream()
                .flatMap(copy -> proxies(copy).entrySet().stream())
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return SidecarInjection.workloads(component)
                .filter(workload -> SidecarInjection.of(workload, component)
                        .orElseGet(() -> proxiedElsewhere.contains(ObjectIds.of(workload))
                                || isGuarded(component.withManifests(List.of(workload)))))
                .map(ObjectIds::of)
                .flatMap(id -> copies.stream()
                        .filter(copy -> copy.state() == CopyState.Serving
                                && !proxies(copy).getOrDefault(id, true)
                                && isIstioAnywhere())
                        .map(copy -> new PlacementRisk(
                                PlacementRisk.Kind.ProxyMissing,
                                component.name(),
                                id,
                                id.replace('/', ' ') + " in " + copy.cluster()
                                        + " has pods without Istio's proxy, so no policy of the mesh protects them.")));
    }

    private boolean isGuarded(ComponentSpec pods) {
        return new MeshObjectFinder(spec.components())
                        .policiesFor(pods).stream().map(ObjectIds::of).anyMatch(ObjectScope::isAccessPolicy)
                && SidecarInjection.isIntended(pods, spec.components());
    }

    /** Whether any cluster has Istio. Many charts ask for the proxy just in case. */
    private boolean isIstioAnywhere() {
        return view.clusters().keySet().stream()
                .flatMap(cluster -> view.servedApi(cluster).stream())
                .anyMatch(ServedApi::hasIstio);
    }

    private Map<String, Boolean> proxies(Copy copy) {
        return view.report(copy.cluster(), application.component(copy.component()))
                .map(ComponentReport::proxies)
                .orElse(Map.of());
    }

    private boolean isLostWithExport(Copy copy) {
        String cluster = copy.cluster();
        return copy.state() == CopyState.Retired
                && view.isOffline(cluster)
                && ClusterNetwork.unknown(cluster)
                                .with(view.clusters().get(cluster))
                                .driver()
                        == ConnectivityDriverType.ISTIO_MULTICLUSTER
                && !new CallGraph(spec).servicesOf(copy.component()).isEmpty();
    }

    private static PlacementRisk staleEndpoints(Copy copy) {
        return new PlacementRisk(
                PlacementRisk.Kind.StaleEndpoints,
                copy.component(),
                "Cluster/" + copy.cluster(),
                "Istio keeps the endpoints of " + copy.component() + " in the lost cluster " + copy.cluster()
                        + " while it has that cluster's remote secret, usually istio-remote-secret-" + copy.cluster()
                        + ".");
    }
}
