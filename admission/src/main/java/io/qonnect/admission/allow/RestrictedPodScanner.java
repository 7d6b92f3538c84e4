package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.CamelTraitEditor;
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
        return Stream.concat(
                        object.path("spec").findParents("containers").stream().flatMap(pod -> faults(pod).stream()),
                        faultsOfTraits(object))
                .map(fault -> new Need(Need.POD_SECURITY, fault, "", fault, "", false));
    }

    /** Names the traits of an integration that ask for more than the profile allows. Camel K decides what they leave open. */
    private static Stream<String> faultsOfTraits(JsonNode object) {
        return Stream.of("container", "security-context")
                .filter(name ->
                        CamelManifestInspector.isIntegration(object) && asksForMore(CamelTraitEditor.of(object, name)))
                .map(name -> "asks for root or further rights in its trait " + name);
    }

    private static boolean asksForMore(JsonNode trait) {
        return trait.path("runAsUser").asLong(1) == 0
                || trait.path("allowPrivilegeEscalation").asBoolean()
                || !addsOnlyBind(trait.path("capabilitiesAdd"));
    }

    private static boolean addsOnlyBind(JsonNode added) {
        return (added.isTextual() ? Stream.of(added) : added.valueStream())
                .map(JsonNode::asText)
                .allMatch("NET_BIND_SERVICE"::equals);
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
            rules.put("no added capability but NET_BIND_SERVICE", addsOnlyBind(own.at("/capabilities/add")));
            rules.put("seccompProfile.type: RuntimeDefault", own.has("seccompProfile") || shared.has("seccompProfile"));
        }
        return rules.entrySet().stream()
                .filter(rule -> !rule.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
