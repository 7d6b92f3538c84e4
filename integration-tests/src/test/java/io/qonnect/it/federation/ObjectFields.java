package io.qonnect.it.federation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.manifest.AllowedKind;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flattens the objects of a namespace into fields, without what differs between any two clusters or between Helm and QONNECT. */
final class ObjectFields {
    /** The fields that a cluster fills in. */
    private static final Pattern OF_CLUSTER = Pattern.compile(
            "[^ ]+ (/status/.*|/metadata/(uid|resourceVersion|generation|creationTimestamp|managedFields/.*|ownerReferences/\\d+/uid)|/spec/(clusterIPs?.*|volumeName|ports/\\d+/nodePort)|.*controller-uid|.*/(deployment|pv|volume(\\.beta)?)\\.kubernetes\\.io/.*)");

    /** The marks of either manager. docs/reference/manifests.md lists them with the other differences. */
    private static final Pattern OF_MANAGER = Pattern.compile(
            ".*/(labels|annotations)/(qonnect\\.io|meta\\.helm\\.sh)/.*|[^ ]+ /metadata/(labels/app\\.kubernetes\\.io/managed-by|annotations/argocd\\.argoproj\\.io/hook)");

    private ObjectFields() {}

    /** Returns the fields by names such as {@code Service/web /spec/type}. */
    static Map<String, String> in(ClusterApiClient cluster, String namespace) {
        Map<String, String> fields = new TreeMap<>();
        for (AllowedKind kind : AllowedKind.all()) {
            if (!kind.group().startsWith("camel.")) {
                cluster.list(new ApiResource(kind.apiVersion(), kind.plural()), namespace, null).stream()
                        .map(object -> ((ObjectNode) object)
                                .put("apiVersion", kind.apiVersion())
                                .put("kind", kind.kind()))
                        .filter(object -> !(Hooks.isJob(object) && Hooks.isOfHelm(object))
                                && !object.at("/metadata/name")
                                        .asText()
                                        .matches("kube-root-ca\\.crt|sh\\.helm\\.release\\..*|qonnect-agent-for-.*"))
                        .forEach(object -> add(ObjectIds.of(object) + " ", object, fields));
            }
        }
        fields.keySet().removeIf(OF_CLUSTER.asMatchPredicate().or(OF_MANAGER.asMatchPredicate()));
        // the API server stores or omits this default, depending on how "rollingUpdate: {}" is applied again
        fields.entrySet()
                .removeIf(field -> field.getKey().endsWith("/rollingUpdate/partition")
                        && field.getValue().equals("0"));
        return fields;
    }

    /** Returns the fields of rendered manifests. */
    static Map<String, String> of(String manifests) {
        Map<String, String> fields = new TreeMap<>();
        Stream.of(manifests.split("(?m)^---$"))
                .flatMap(document -> ManifestObjects.in(document.getBytes(StandardCharsets.UTF_8)))
                .forEach(object -> add(ObjectIds.of(object) + " ", object, fields));
        return fields;
    }

    private static void add(String path, JsonNode value, Map<String, String> fields) {
        value.properties()
                .forEach(field ->
                        add(path + "/" + field.getKey().replace("stringData", "data"), field.getValue(), fields));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            add(path + "/" + i, value.get(i), fields);
        }
        if (value.isValueNode()) {
            fields.put(path, value.asText());
        }
    }

    static Set<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(field -> !Objects.equals(one.get(field), other.get(field)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
