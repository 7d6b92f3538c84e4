package io.qonnect.client.changes.warning;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.ConnectivityDrivers;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Warns of components that call each other without {@code connectivity}, as those of a split chart do. Nothing keeps them from clusters that do not reach each other. */
final class UnconnectedClusterWarning {
    private UnconnectedClusterWarning() {}

    static Optional<Warning> of(ApplicationSpec spec, Collection<ClusterRegistration> clusters) {
        if (spec.components().stream()
                .anyMatch(component -> !component.connectivity().isEmpty())) {
            return Optional.empty();
        }
        CallGraph graph = new CallGraph(spec);
        return graph.services().stream()
                .filter(service -> !graph.isLocalToSites(service))
                .flatMap(service -> spec.components().stream()
                        .filter(caller -> caller.entry() == null && graph.isKnownToCall(caller.name(), service))
                        .flatMap(caller -> ofCall(caller, service, clusters).stream()))
                .findFirst();
    }

    private static Optional<Warning> ofCall(
            ComponentSpec caller, ProvidedService service, Collection<ClusterRegistration> clusters) {
        List<ClusterNetwork> providers = allowed(service.component(), clusters);
        for (ClusterNetwork from : allowed(caller, clusters)) {
            for (ClusterNetwork to : providers) {
                if (ConnectivityDrivers.pathBetween(from, to, service).isEmpty()) {
                    return Optional.of(WarningCode.CLUSTERS_NOT_CONNECTED.of(
                            caller.name(), service.name(), from.cluster(), to.cluster()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the clusters that a component may use. A label that a cluster does not declare may come from its nodes. */
    private static List<ClusterNetwork> allowed(ComponentSpec component, Collection<ClusterRegistration> clusters) {
        return clusters.stream()
                .filter(cluster -> !cluster.forgotten()
                        && component.affinity().allows(cluster.name())
                        && (component.tiers().isEmpty() || component.tiers().contains(cluster.tier())))
                .filter(cluster -> component.affinity().matchLabels().entrySet().stream()
                        .allMatch(label -> cluster.labels()
                                .getOrDefault(label.getKey(), label.getValue())
                                .equals(label.getValue())))
                .map(ClusterNetwork::of)
                .toList();
    }
}
