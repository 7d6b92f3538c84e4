package io.qonnect.planner.connectivity.istio;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ExportedServiceRenderer;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Connects clusters of a mesh whose istiods read each other's clusters with remote secrets. Istio finds the endpoints
 * itself, and this driver creates a ServiceExport in the cluster that should receive the calls.
 */
public final class IstioMulticlusterDriver implements ConnectivityDriver {
    @Override
    public Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to) {
        return Optional.of(NetworkPath.MESH);
    }

    @Override
    public List<ObjectNode> providerObjects(
            ProvidedService service, ClusterNetwork localNetwork, Set<NetworkPath> ways, boolean wanted) {
        return wanted ? ExportedServiceRenderer.serviceExport(service) : List.of();
    }

    @Override
    public List<ObjectNode> callerObjects(List<ServiceLink> links) {
        return DestinationRuleRenderer.of(links.get(0).service());
    }

    /**
     * Rejects headless Services across networks: Istio sends their calls straight to the pod's address, never through a
     * gateway.
     */
    @Override
    public Optional<String> whyNotHeadless(ClusterNetwork from, ClusterNetwork to, NetworkPath networkPath) {
        boolean differentNetworks = from.connectivity().network() != null
                && to.connectivity().network() != null
                && !from.connectivity().sharesNetworkWith(to.connectivity());
        return differentNetworks ? Optional.of(NEEDS_ONE_NETWORK) : Optional.empty();
    }

    @Override
    public boolean findsEndpoints() {
        return true;
    }
}
