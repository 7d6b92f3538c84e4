package io.qonnect.planner.connectivity;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says whether the pods of two components can use the path between their clusters, with or without Istio's proxy. Both the lead and the command line use this check.
 *
 * @param reported returns for a component whether its workloads have a proxy, as agents have seen
 * @param apis returns what a cluster serves
 */
public record ProxyPathCheck(
        ApplicationSpec spec,
        CallGraph graph,
        Function<String, Map<String, Boolean>> reported,
        Function<String, ClusterNetwork> networks,
        Function<String, Optional<ServedApi>> apis) {

    /** Returns whether any pod of a component has a proxy; empty = it has not run, and its manifests do not say. */
    public Optional<Boolean> hasProxy(String component) {
        Map<String, Boolean> seen = reported.apply(component);
        if (!seen.isEmpty()) {
            return Optional.of(seen.containsValue(true));
        }
        return spec.component(component)
                .filter(own -> SidecarInjection.workloads(own).findAny().isPresent())
                .filter(own ->
                        SidecarInjection.isRequested(own) || !SidecarInjection.isIntended(own, spec.components()))
                .map(SidecarInjection::isRequested);
    }

    /**
     * Returns why calls would fail or get other answers, as a sentence without a full stop; empty = no known obstacle.
     *
     * @param callerProxy the result of {@link #hasProxy} for the caller, which may belong to another application
     */
    public Optional<String> whyUnusable(
            Optional<Boolean> callerProxy,
            String fromCluster,
            ProvidedService service,
            String provider,
            String toCluster) {
        ClusterNetwork from = networks.apply(fromCluster);
        ClusterNetwork to = networks.apply(toCluster);
        Optional<NetworkPath> path = ConnectivityDrivers.pathBetween(from, to)
                .filter(way -> way != NetworkPath.LOCAL && way != NetworkPath.CLUSTER_SET && !service.isAlias());
        if (path.isEmpty()) {
            return Optional.empty();
        }
        Optional<Boolean> providerProxy = graph.workloads(service).stream()
                .map(reported.apply(provider)::get)
                .filter(Objects::nonNull)
                .reduce(Boolean::logicalOr)
                .or(() -> hasProxy(provider));
        if (NetworkPath.plain(from, to).isEmpty()) {
            String remedy =
                    " has no Istio proxy, and " + toCluster + " declares neither the caller's network nor expose";
            if (!callerProxy.orElse(true)) {
                return Optional.of("the caller" + remedy);
            }
            if (!providerProxy.orElse(true) && ConnectivityDrivers.crossesGateway(from, to, path.get())) {
                return Optional.of(provider + remedy);
            }
        }
        boolean strict = providerProxy.orElse(false)
                && apis.apply(toCluster)
                        .map(ServedApi::operators)
                        .orElse(List.of())
                        .contains(ServedApi.STRICT_MESH);
        return ConnectivityDrivers.whyNeedsMesh(from, to, service, strict)
                .filter(why -> callerProxy.orElse(true) || providerProxy.orElse(true));
    }
}
