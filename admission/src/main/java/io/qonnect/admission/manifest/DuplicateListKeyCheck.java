package io.qonnect.admission.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rejects duplicate entries in lists that Kubernetes merges by key. {@code kubectl create} may accept them, but
 * server-side apply, which agents use, does not (kubernetes/kubernetes#113482).
 */
public final class DuplicateListKeyCheck {
    private static final String PROTOCOL = "protocol";

    private static final Map<String, List<String>> POD_LIST_KEYS = Map.of(
            "containers", List.of("name"),
            "initContainers", List.of("name"),
            "volumes", List.of("name"),
            "imagePullSecrets", List.of("name"),
            "hostAliases", List.of("ip"),
            "topologySpreadConstraints", List.of("topologyKey", "whenUnsatisfiable"));

    private static final Map<String, List<String>> CONTAINER_LIST_KEYS = Map.of(
            "env", List.of("name"),
            "ports", List.of("containerPort", PROTOCOL),
            "volumeMounts", List.of("mountPath"),
            "volumeDevices", List.of("devicePath"));

    private static final Map<String, List<String>> SERVICE_LIST_KEYS = Map.of("ports", List.of("port", PROTOCOL));

    private final ValueChecks checks;

    public DuplicateListKeyCheck(ValueChecks checks) {
        this.checks = checks;
    }

    public void check(Manifest object, Optional<LocatedValue> pod) {
        if (object.kind() == ManifestKind.Service) {
            object.at().field("spec").ifPresent(spec -> check(spec, SERVICE_LIST_KEYS));
        }
        if (object.kind().hasTemplate() && pod.isPresent()) {
            check(pod.get(), POD_LIST_KEYS);
            for (String containers : List.of("initContainers", "containers")) {
                pod.get()
                        .field(containers)
                        .map(LocatedValue::items)
                        .orElse(List.of())
                        .forEach(c -> check(c, CONTAINER_LIST_KEYS));
            }
        }
    }

    private void check(LocatedValue at, Map<String, List<String>> lists) {
        for (LocatedValue field : at.fields()) {
            List<String> keys = lists.get(field.key());
            if (keys != null) {
                check(field, keys);
            }
        }
    }

    private void check(LocatedValue list, List<String> keys) {
        Map<List<String>, LocatedValue> known = new HashMap<>();
        for (LocatedValue entry : list.items()) {
            List<String> identity =
                    keys.stream().map(key -> value(entry.value(), key)).toList();
            // entries without a key are reported by other checks
            LocatedValue first = identity.contains("") ? null : known.putIfAbsent(identity, entry);
            if (first != null && !checks.problems().isFull()) {
                checks.add(entry.problem(
                        ErrorCodes.DUPLICATE_ENTRY,
                        "has " + shown(keys, identity) + ", as has " + first.path() + " on line " + first.line(),
                        "clusters tell the entries of " + list.key() + " apart by that",
                        "Remove one of the two"));
            }
        }
    }

    private static String value(JsonNode entry, String key) {
        return entry.path(key).asText(key.equals(PROTOCOL) ? "TCP" : "");
    }

    /** Formats the key of an entry for a message, such as {@code containerPort "80" and protocol "TCP"}. */
    private static String shown(List<String> keys, List<String> identity) {
        return IntStream.range(0, keys.size())
                .mapToObj(i -> keys.get(i) + " " + SafeText.quoted(identity.get(i)))
                .collect(Collectors.joining(" and "));
    }
}
