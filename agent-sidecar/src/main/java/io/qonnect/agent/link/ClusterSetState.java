package io.qonnect.agent.link;

import io.qonnect.kb.link.ServiceEndpoints;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an implementation of the Multi-Cluster Services API has made of the exports, as this cluster sees it. The keys
 * are the namespace and name of a Service.
 *
 * @param imports the ids of the clusters that each import has endpoints of; null = the agent may not read imports
 * @param refusals the message of each export of this cluster that is not accepted
 */
public record ClusterSetState(@Nullable Map<String, List<String>> imports, Map<String, String> refusals) {
    /** The state before the first reading: no import counts as being there. */
    public static final ClusterSetState UNREAD = new ClusterSetState(Map.of(), Map.of());

    /** Adds what is known of one Service to its report. */
    ServiceEndpoints addTo(ServiceEndpoints reported, String id) {
        return reported.withClusterSet(imports == null ? null : imports.getOrDefault(id, List.of()), refusals.get(id));
    }
}
