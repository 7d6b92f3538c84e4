package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.ComponentKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Orders the clusters in a DNS answer when a component's Service exists in several, as it does during a move.
 *
 * <p>The cluster in which the component serves comes first, then a cluster that it is leaving. A cluster in which it is
 * still starting is only a fallback. This imitates a controller that writes ServiceExports from the {@code placements}
 * topic.
 */
final class ExportingClusterRanker {
    /**
     * The rank of a fallback cluster, which appears in a DNS answer only if no better-ranked cluster has a ready
     * endpoint.
     */
    static final int LAST = Integer.MAX_VALUE;

    private final Map<String, List<String>> clusters = new ConcurrentHashMap<>();

    /** Sets the clusters in which a component serves, the best first. */
    void setServingClusters(ComponentKey component, List<String> in) {
        clusters.put(component.toString(), List.copyOf(in));
    }

    /**
     * Returns the position of a cluster in the DNS answer for a Service, from 0. Returns {@link #LAST} if the cluster
     * is not among those set for the Service's component. If no clusters were ever set, every cluster has rank 0.
     */
    int rankOf(JsonNode service, String cluster) {
        JsonNode labels = service.at("/metadata/labels");
        List<String> exporting = clusters.get(String.join(
                "/",
                service.at("/metadata/namespace").asText(),
                labels.path("qonnect.io/application").asText(),
                labels.path(labels.has(Links.LINK) ? Links.LINK : LinkLabels.COMPONENT)
                        .asText()));
        int place = exporting == null ? 0 : exporting.indexOf(cluster);
        return place < 0 ? LAST : place;
    }
}
