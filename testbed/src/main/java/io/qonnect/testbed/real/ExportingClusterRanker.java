package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.ComponentKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ranks the clusters that export the Services of a component. Clusters in which the component serves come first,
 * followed by clusters that the component is leaving. A copy that is still being prepared is used only if there is no
 * other copy. This class imitates a controller that writes ServiceExports from the placements topic.
 */
final class ExportingClusterRanker {
    /** The lowest rank. A cluster with this rank exports a Service only if no other cluster exports that Service. */
    static final int LAST = Integer.MAX_VALUE;

    private final Map<String, List<String>> clusters = new ConcurrentHashMap<>();

    /** Sets the clusters in which a component serves, the best first. */
    void setServingClusters(ComponentKey component, List<String> in) {
        clusters.put(component.toString(), List.copyOf(in));
    }

    /**
     * Returns the rank of a cluster among those that export a Service, from 0. A Service that belongs to no component
     * has rank 0 in every cluster.
     */
    int rankOf(JsonNode service, String cluster) {
        JsonNode labels = service.at("/metadata/labels");
        List<String> exporting = clusters.get(String.join(
                "/",
                service.at("/metadata/namespace").asText(),
                labels.path("qonnect.io/application").asText(),
                labels.path(labels.has(Links.LINK) ? Links.LINK : "qonnect.io/component")
                        .asText()));
        int place = exporting == null ? 0 : exporting.indexOf(cluster);
        return place < 0 ? LAST : place;
    }
}
