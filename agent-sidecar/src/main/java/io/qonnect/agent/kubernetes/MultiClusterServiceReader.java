package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.views.ExportedServiceMapper;
import io.qonnect.agent.link.MultiClusterServiceState;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.link.LinkObjectKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the ServiceExports and ServiceImports of the cluster, both in the standard API group of Multi-Cluster Services
 * and in GKE's API group.
 */
public final class MultiClusterServiceReader {
    private static final String SERVICE = "multicluster.kubernetes.io/service-name";
    private static final String SOURCE = "multicluster.kubernetes.io/source-cluster";

    private MultiClusterServiceReader() {}

    public static MultiClusterServiceState read(KubeHttpClient http) throws ApiFailure {
        List<JsonNode> exports = new ArrayList<>();
        List<JsonNode> imports = new ArrayList<>();
        List<JsonNode> slices = new ArrayList<>();
        boolean readable = false;
        boolean forbidden = false;
        for (LinkObjectKind kind : List.of(LinkObjectKind.SERVICE_EXPORT, LinkObjectKind.GKE_SERVICE_EXPORT)) {
            String group = "/apis/" + kind.apiVersion() + "/";
            try {
                list(http, group + kind.resource(), exports::add);
                list(http, group + "serviceimports", imports::add);
                readable = true;
            } catch (ApiFailure failure) {
                if (!failure.isNotFound() && !failure.isForbidden()) {
                    throw failure;
                }
                forbidden |= failure.isForbidden();
            }
        }
        if (!imports.isEmpty()) {
            list(
                    http,
                    "/apis/discovery.k8s.io/v1/endpointslices?labelSelector=" + SERVICE.replace("/", "%2F"),
                    slices::add);
        }
        MultiClusterServiceState state = state(exports, imports, slices);
        return forbidden && !readable ? new MultiClusterServiceState(null, state.refusals()) : state;
    }

    private static void list(KubeHttpClient http, String path, Consumer<JsonNode> items) throws ApiFailure {
        String next = "";
        do {
            next = http.page(path, next, items).path("continue").asText();
        } while (!next.isEmpty());
    }

    static MultiClusterServiceState state(List<JsonNode> exports, List<JsonNode> imports, List<JsonNode> slices) {
        Map<String, String> refusals = new TreeMap<>();
        exports.forEach(export ->
                refusal(export).ifPresent(message -> refusals.put(ExportedServiceMapper.id(export), message)));
        Set<String> exported = exports.stream().map(ExportedServiceMapper::id).collect(Collectors.toSet());
        Map<String, List<JsonNode>> slicesByService = slices.stream()
                .collect(Collectors.groupingBy(
                        slice -> slice.at("/metadata/namespace").asText() + "/" + label(slice, SERVICE)));
        Map<String, List<String>> sources = new TreeMap<>();
        for (JsonNode imported : imports) {
            String id = ExportedServiceMapper.id(imported);
            sources.put(id, sources(imported, slicesByService.getOrDefault(id, List.of()), exported.contains(id)));
        }
        return new MultiClusterServiceState(sources, refusals);
    }

    /**
     * Returns the clusters that provide a ready endpoint for a ServiceImport, according to its EndpointSlices. Some
     * Multi-Cluster Services implementations write no slices, or only the slices of this cluster's own export. In that
     * case the list of clusters in the import's status is returned.
     */
    private static List<String> sources(JsonNode imported, List<JsonNode> slices, boolean exportedHere) {
        boolean onlyLocal = exportedHere
                && slices.stream().map(slice -> label(slice, SOURCE)).distinct().count() == 1;
        JsonNode listed = imported.at("/status/clusters");
        Stream<String> clusters = slices.isEmpty() || (onlyLocal && !listed.isEmpty())
                ? listed.valueStream().map(cluster -> cluster.path("cluster").asText())
                : slices.stream()
                        .filter(slice -> slice.path("endpoints").valueStream().anyMatch(ExportedServiceMapper::isReady))
                        .map(slice -> label(slice, SOURCE));
        return clusters.distinct().sorted().toList();
    }

    /**
     * Returns why an export was not accepted; empty = no condition shows a problem. Implementations name their
     * conditions differently, but on a healthy export all conditions except Conflict are True.
     */
    private static Optional<String> refusal(JsonNode export) {
        return export.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("status").asText().equals("False")
                        && !condition.path("type").asText().equals("Conflict"))
                .map(condition -> (condition.path("type").asText() + " is False. "
                                + condition.path("message").asText())
                        .strip()
                        .replaceAll("\\.$", ""))
                .findFirst();
    }

    private static String label(JsonNode object, String key) {
        return object.at("/metadata/labels").path(key).asText();
    }
}
