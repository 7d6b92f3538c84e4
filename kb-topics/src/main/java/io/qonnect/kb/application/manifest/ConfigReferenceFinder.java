package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the ConfigMaps and Secrets that a pod template reads, as {@code ConfigMap/name} and {@code Secret/name}. */
public final class ConfigReferenceFinder {
    /**
     * Pod template annotation with a hash of the ConfigMaps and Secrets that the pods read only at startup. A change of
     * that configuration changes the template, and so restarts the pods.
     */
    public static final String CONFIG_HASH = "qonnect.io/config-hash";

    private static final String CONFIG_MAP = "ConfigMap";
    private static final String SECRET = "Secret";

    private ConfigReferenceFinder() {}

    /** A field that names a ConfigMap or Secret. */
    private record Reference(String kind, JsonNode parent, String field) {
        String id() {
            return kind + "/" + parent.path(field).asText();
        }

        boolean isRequired() {
            return parent.path(field).isTextual() && !parent.path("optional").asBoolean();
        }
    }

    /** Returns the ConfigMaps and Secrets that pods read as volumes, as environment, or key by key. */
    public static Set<String> of(JsonNode template) {
        return ids(Stream.concat(environment(template), volumes(template, name -> true)));
    }

    /** Returns the ConfigMaps and Secrets without which pods do not start, each with the keys that it must have. */
    public static Map<String, List<String>> required(JsonNode template) {
        return Stream.concat(environment(template), volumes(template, name -> true))
                .filter(Reference::isRequired)
                .collect(Collectors.groupingBy(
                        Reference::id,
                        TreeMap::new,
                        Collectors.flatMapping(
                                reference -> reference.parent().findValuesAsText("key").stream(),
                                Collectors.toList())));
    }

    /**
     * Whether {@code manifest} is included in the pod template's {@link #CONFIG_HASH}, so that changing it restarts the
     * pods. A ConfigMap or Secret is included if the pods read it into environment variables. If they only mount it as
     * a volume, it is included only if it is immutable.
     */
    public static boolean isHashed(JsonNode manifest, JsonNode template) {
        String kind = manifest.path("kind").asText();
        if (!kind.equals(CONFIG_MAP) && !kind.equals(SECRET)) {
            return false;
        }
        Set<String> read = manifest.path("immutable").asBoolean() ? of(template) : ids(environment(template));
        return read.contains(kind + "/" + manifest.at("/metadata/name").asText());
    }

    public static Set<String> mounted(JsonNode template) {
        return ids(volumes(template, name -> true));
    }

    /** Returns the ConfigMaps and Secrets that pods mount with a sub-path. The kubelet never updates such files. */
    public static Set<String> bySubPath(JsonNode template) {
        Set<String> mounted = containers(template)
                .flatMap(container -> items(container.path("volumeMounts")))
                .filter(mount -> mount.has("subPath") || mount.has("subPathExpr"))
                .map(mount -> mount.path("name").asText())
                .collect(Collectors.toSet());
        return ids(volumes(template, mounted::contains));
    }

    /**
     * Changes a template's references to the object {@code id}, including image pull secrets, so that they refer to
     * {@code name}.
     *
     * @return whether the template referred to the object
     */
    public static boolean redirect(JsonNode template, String id, String name) {
        Stream<Reference> pullSecrets =
                items(template.at("/spec/imagePullSecrets")).map(secret -> new Reference(SECRET, secret, "name"));
        List<Reference> found = Stream.of(environment(template), volumes(template, volume -> true), pullSecrets)
                .flatMap(Function.identity())
                .filter(reference -> reference.id().equals(id))
                .toList();
        found.forEach(reference -> ((ObjectNode) reference.parent()).put(reference.field(), name));
        return !found.isEmpty();
    }

    private static Stream<Reference> environment(JsonNode template) {
        return containers(template)
                .flatMap(container -> Stream.concat(
                        items(container.path("envFrom"))
                                .flatMap(source -> Stream.of(
                                        new Reference(CONFIG_MAP, source.path("configMapRef"), "name"),
                                        new Reference(SECRET, source.path("secretRef"), "name"))),
                        items(container.path("env"))
                                .flatMap(variable -> Stream.of(
                                        new Reference(CONFIG_MAP, variable.at("/valueFrom/configMapKeyRef"), "name"),
                                        new Reference(SECRET, variable.at("/valueFrom/secretKeyRef"), "name")))));
    }

    private static Stream<Reference> volumes(JsonNode template, Predicate<String> named) {
        return items(template.at("/spec/volumes"))
                .filter(volume -> named.test(volume.path("name").asText()))
                .flatMap(volume -> Stream.concat(Stream.of(volume), items(volume.at("/projected/sources"))))
                .flatMap(source -> Stream.of(
                        new Reference(CONFIG_MAP, source.path("configMap"), "name"),
                        new Reference(SECRET, source.path("secret"), "secretName"),
                        new Reference(SECRET, source.path("secret"), "name")));
    }

    private static Stream<JsonNode> containers(JsonNode template) {
        return Stream.concat(items(template.at("/spec/containers")), items(template.at("/spec/initContainers")));
    }

    private static Stream<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    private static Set<String> ids(Stream<Reference> references) {
        return references
                .filter(reference -> reference.parent().path(reference.field()).isTextual())
                .map(Reference::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
