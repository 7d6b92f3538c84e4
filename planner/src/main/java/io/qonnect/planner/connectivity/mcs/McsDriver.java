package io.qonnect.planner.connectivity.mcs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ExportedServiceRenderer;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.driver.StandInServiceRenderer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Links clusters through the Multi-Cluster Services API, by exporting the copy of a Service that should receive the
 * calls. The API's implementation creates the ServiceImport and a DNS name in {@code clusterset.local}. The caller's
 * Service is an alias of that DNS name.
 */
public final class McsDriver implements ConnectivityDriver {
    @Override
    public Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to) {
        return Optional.of(NetworkPath.CLUSTER_SET);
    }

    @Override
    public List<ObjectNode> providerObjects(
            ProvidedService service, ClusterNetwork localNetwork, Set<NetworkPath> ways, boolean wanted) {
        return wanted ? ExportedServiceRenderer.serviceExport(service) : List.of();
    }

    @Override
    public List<ObjectNode> callerObjects(List<ServiceLink> links) {
        return List.of();
    }

    @Override
    public ObjectNode standIn(ProvidedService service, boolean besideCopy) {
        ObjectNode alias = StandInServiceRenderer.standIn(service, false);
        if (!service.isAlias()) {
            alias.withObject("/spec")
                    .retain("ports")
                    .put("type", "ExternalName")
                    .put("externalName", service.name() + "." + service.namespace() + ".svc.clusterset.local");
        }
        return alias;
    }

    /**
     * Returns why the caller's ServiceImport does not include the called cluster yet; empty = the cluster is included,
     * or the caller's agent does not report the import. A cluster set may use other ids for clusters than QONNECT. An
     * import that does not name the cluster is therefore accepted once it lists at least {@code servingCopies}
     * clusters, the number that export the Service.
     */
    public static Optional<String> whyNotImported(
            ServiceLink link, ServiceEndpoints atProvider, ServiceEndpoints atCaller, int servingCopies) {
        String name = link.service().name();
        String cluster = link.to().cluster();
        if (atProvider.exportRefusal() != null) {
            return Optional.of(
                    "ServiceExport " + name + " in " + cluster + " is not accepted: " + atProvider.exportRefusal());
        }
        List<String> sources = atCaller.importedFrom();
        return sources == null || sources.contains(cluster) || sources.size() >= Math.max(1, servingCopies)
                ? Optional.empty()
                : Optional.of("ServiceImport " + name + " in the caller's cluster has no endpoints of " + cluster);
    }

    @Override
    public boolean findsEndpoints() {
        return true;
    }
}
