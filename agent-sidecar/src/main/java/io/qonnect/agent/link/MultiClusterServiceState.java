package io.qonnect.agent.link;

import io.qonnect.kb.link.ServiceEndpoints;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of this cluster's ServiceImports and ServiceExports in the Multi-Cluster Services API. The map keys are the
 * namespace and name of a Service.
 *
 * @param imports for each import, the ids of the clusters that provide its endpoints; null = the agent may not read
 *     imports
 * @param refusals the error message of each export of this cluster that was not accepted
 */
public record MultiClusterServiceState(@Nullable Map<String, List<String>> imports, Map<String, String> refusals) {
    /** The state before the first read, in which no import exists. */
    public static final MultiClusterServiceState UNREAD = new MultiClusterServiceState(Map.of(), Map.of());

    /** Adds the import and export state of one Service to its reported endpoints. */
    ServiceEndpoints addTo(ServiceEndpoints reported, String id) {
        return reported.withClusterSet(imports == null ? null : imports.getOrDefault(id, List.of()), refusals.get(id));
    }
}
