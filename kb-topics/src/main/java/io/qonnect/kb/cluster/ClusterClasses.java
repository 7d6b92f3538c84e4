package io.qonnect.kb.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The classes of a cluster that manifests can name. A name that the agent maps to one of them is listed too.
 *
 * @param priorities the global default is also listed under the empty name; null = the agent cannot list them
 * @param runtimes what each class adds to a pod, as the fields {@code nodeSelector}, {@code tolerations} and {@code overhead} of a pod's spec;
 *     null = the agent cannot list them
 * @param storage the StorageClasses and the classes of existing volumes; the empty name says that a claim without a class can be bound; null = unknown
 * @param ingress the controller of each IngressClass, with the default under the empty name; null = unknown
 */
public record ClusterClasses(
        @Nullable Map<String, Priority> priorities,
        @Nullable Map<String, JsonNode> runtimes,
        @Nullable List<String> storage,
        @Nullable Map<String, String> ingress) {
    public static final ClusterClasses UNKNOWN = new ClusterClasses(null, null, null, null);

    /**
     * The effect of a PriorityClass.
     *
     * @param preempts false for {@code preemptionPolicy: Never}
     */
    public record Priority(int value, boolean preempts) {
        public static final Priority DEFAULT = new Priority(0, true);
    }

    public Optional<Priority> priority(String name) {
        return Optional.ofNullable(priorities).map(all -> all.get(name));
    }

    public Optional<JsonNode> runtime(String name) {
        return Optional.ofNullable(runtimes).map(all -> all.get(name));
    }

    /** Returns the classes in a cluster's report; null = there is no report. */
    public static ClusterClasses of(@Nullable ServedApi api) {
        return api == null || api.classes() == null ? UNKNOWN : api.classes();
    }

    /** Returns a field of each class. The default class is also listed under the empty name. */
    public static Map<String, String> byName(List<JsonNode> classes, String field) {
        Map<String, String> values = new TreeMap<>();
        for (JsonNode one : classes) {
            values.put(one.at("/metadata/name").asText(), one.at(field).asText());
            if (one.at("/metadata/annotations")
                    .propertyStream()
                    .anyMatch(mark -> mark.getKey().endsWith(".kubernetes.io/is-default-class")
                            && mark.getValue().asBoolean())) {
                values.put("", one.at(field).asText());
            }
        }
        return values;
    }

    public static Map<String, Priority> prioritiesOf(List<JsonNode> classes) {
        Map<String, Priority> byName = new TreeMap<>();
        for (JsonNode one : classes) {
            Priority priority = new Priority(
                    one.path("value").asInt(),
                    !one.path("preemptionPolicy").asText().equals("Never"));
            byName.put(one.at("/metadata/name").asText(), priority);
            if (one.path("globalDefault").asBoolean()) {
                byName.put("", priority);
            }
        }
        return byName;
    }

    public static Map<String, JsonNode> runtimesOf(List<JsonNode> classes) {
        Map<String, JsonNode> byName = new TreeMap<>();
        for (JsonNode one : classes) {
            ObjectNode added = Json.mapper().createObjectNode();
            one.path("scheduling").forEachEntry(added::set);
            if (one.at("/overhead/podFixed").isObject()) {
                added.set("overhead", one.at("/overhead/podFixed"));
            }
            byName.put(one.at("/metadata/name").asText(), added);
        }
        return byName;
    }
}
