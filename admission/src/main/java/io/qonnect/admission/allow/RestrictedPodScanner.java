package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what the Pod Security profile "restricted" forbids beyond "baseline", in every pod spec that an object has. */
public final class RestrictedPodScanner {
    private static final Set<String> VOLUME_FIELDS = Set.of(
            "name",
            "configMap",
            "csi",
            "downwardAPI",
            "emptyDir",
            "ephemeral",
            "image",
            "persistentVolumeClaim",
            "projected",
            "secret");

    private RestrictedPodScanner() {}

    public static Stream<Need> needs(JsonNode object) {
        return object.path("spec").findParents("containers").stream()
                .flatMap(pod -> faults(pod).stream())
                .map(fault -> new Need(Need.POD_SECURITY, fault, "", fault, "", false));
    }

    private static List<String> faults(JsonNode pod) {
        List<String> faults = new ArrayList<>();
        for (JsonNode volume : pod.path("volumes")) {
            volume.properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(type -> !VOLUME_FIELDS.contains(type))
                    .forEach(type -> faults.add("has a volume of the type " + SafeText.quoted(type)));
        }
        Stream.of("initContainers", "containers")
                .flatMap(list -> pod.path(list).valueStream())
                .forEach(container -> {
                    List<String> lacking = lacking(container.path("securityContext"), pod);
                    if (!lacking.isEmpty()) {
                        faults.add("has the container "
                                + SafeText.quoted(container.path("name").asText()) + ", whose securityContext needs "
                                + String.join(", ", lacking));
                    }
                });
        return faults;
    }

    private static List<String> lacking(JsonNode own, JsonNode pod) {
        JsonNode shared = pod.path("securityContext");
        Map<String, Boolean> rules = new LinkedHashMap<>();
        rules.put(
                "runAsNonRoot: true",
                shared.path("runAsNonRoot").asBoolean(true)
                        && own.path("runAsNonRoot")
                                .asBoolean(shared.path("runAsNonRoot").asBoolean()));
        rules.put(
                "a runAsUser other than 0",
                own.path("runAsUser").asLong(1) != 0 && shared.path("runAsUser").asLong(1) != 0);
        rules.put("procMount: Default", own.path("procMount").asText("Default").equals("Default"));
        if (!pod.at("/os/name").asText().equals("windows")) {
            rules.put(
                    "allowPrivilegeEscalation: false",
                    !own.path("allowPrivilegeEscalation").asBoolean(true));
            rules.put(
                    "capabilities.drop: [ALL]",
                    own.at("/capabilities/drop")
                            .valueStream()
                            .map(JsonNode::asText)
                            .anyMatch("ALL"::equals));
            rules.put(
                    "no added capability but NET_BIND_SERVICE",
                    own.at("/capabilities/add")
                            .valueStream()
                            .map(JsonNode::asText)
                            .allMatch("NET_BIND_SERVICE"::equals));
            rules.put("seccompProfile.type: RuntimeDefault", own.has("seccompProfile") || shared.has("seccompProfile"));
        }
        return rules.entrySet().stream()
                .filter(rule -> !rule.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
