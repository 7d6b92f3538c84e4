package io.qonnect.client.analysis.scan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pods that are alike, with only the fields that decide their size and nodes.
 *
 * @param release the Helm release; empty = none
 * @param pins why QONNECT would not move the pods
 */
record ScannedWorkload(String namespace, String release, int replicas, JsonNode pod, List<String> pins) {
    /** Reads a Deployment or StatefulSet. */
    static ScannedWorkload ofController(String kind, JsonNode object) {
        JsonNode spec = object.path("spec");
        JsonNode pod = spec.at("/template/spec");
        List<String> pins = new ArrayList<>();
        Stream.concat(
                        pod.path("volumes").findValuesAsText("claimName").stream(),
                        spec.path("volumeClaimTemplates")
                                .valueStream()
                                .map(claim -> claim.at("/metadata/name").asText()))
                .forEach(claim -> pins.add("PVC " + claim));
        object.at("/metadata/ownerReferences")
                .forEach(owner -> pins.add("owned by a " + owner.path("kind").asText()));
        pins.addAll(refusals(kind, object));
        return new ScannedWorkload(
                object.at("/metadata/namespace").asText(),
                object.at("/metadata/annotations/meta.helm.sh~1release-name").asText(),
                spec.path("replicas").asInt(1),
                reduced(pod),
                pins);
    }

    /** Reads a pod that no Deployment or StatefulSet accounts for. The pods of Jobs are left out, because they do not run all month. */
    static Optional<ScannedWorkload> ofPod(JsonNode pod) {
        String owner = pod.at("/metadata/ownerReferences/0/kind").asText();
        if (owner.equals("StatefulSet")
                || owner.equals("Job")
                || (owner.equals("ReplicaSet") && pod.at("/metadata/labels").has("pod-template-hash"))) {
            return Optional.empty();
        }
        ObjectNode spec = reduced(pod.path("spec"));
        // the scheduler has set the node, and a DaemonSet binds each pod by an affinity of its own
        spec.remove(owner.equals("DaemonSet") ? List.of("nodeName", "affinity") : List.of("nodeName"));
        return Optional.of(new ScannedWorkload(
                pod.at("/metadata/namespace").asText(),
                pod.at("/metadata/labels/app.kubernetes.io~1instance").asText(),
                1,
                spec,
                List.of(owner.isEmpty() ? "a bare pod" : "pods of a " + owner)));
    }

    /** Names the fields that admission refuses. The sentences of admission are not used, because they may quote the value of a variable. */
    private static List<String> refusals(String kind, JsonNode object) {
        Map<String, Object> manifest = Map.of(
                "apiVersion",
                "apps/v1",
                "kind",
                kind,
                "metadata",
                Map.of("name", object.at("/metadata/name")),
                "spec",
                object.path("spec"));
        Map<String, Object> document = Map.of(
                "apiVersion",
                ApplicationReader.API_VERSION,
                "kind",
                ApplicationReader.KIND,
                "metadata",
                Map.of("name", "scanned", "namespace", object.at("/metadata/namespace")),
                "spec",
                Map.of("components", List.of(Map.of("name", "all", "manifests", List.of(manifest)))));
        return ApplicationReader.read(Json.bytes(document)).problems().stream()
                .map(problem ->
                        "refused: " + problem.path().substring(problem.path().lastIndexOf('.') + 1))
                .toList();
    }

    private static ObjectNode reduced(JsonNode pod) {
        ObjectNode kept = pod.<ObjectNode>deepCopy()
                .retain(
                        "containers",
                        "initContainers",
                        "resources",
                        "overhead",
                        "nodeName",
                        "nodeSelector",
                        "affinity",
                        "tolerations",
                        "priorityClassName",
                        "runtimeClassName");
        Stream.of("containers", "initContainers")
                .flatMap(list -> kept.path(list).valueStream())
                .forEach(container -> ((ObjectNode) container).retain("resources", "restartPolicy"));
        return kept;
    }

    ScannedWorkload times(int count) {
        return new ScannedWorkload(namespace, release, replicas * count, pod, pins);
    }

    /** Returns workloads as the one component that adopting them together would make. */
    static ComponentSpec asComponent(List<ScannedWorkload> workloads) {
        Resources total = Resources.ZERO;
        Resources largest = Resources.ZERO;
        List<JsonNode> manifests = new ArrayList<>();
        for (ScannedWorkload workload : workloads) {
            Resources request = PodRequestCalculator.ofSpec(workload.pod);
            total = total.plus(request.times(workload.replicas));
            largest = largest.maxWith(request);
            ObjectNode manifest = Json.mapper()
                    .createObjectNode()
                    .put("apiVersion", "apps/v1")
                    .put("kind", "Deployment");
            manifest.putObject("spec")
                    .put("replicas", workload.replicas)
                    .putObject("template")
                    .set("spec", workload.pod);
            manifests.add(manifest);
        }
        return ComponentSpec.builder("all", 1, total)
                .largestPod(largest)
                .manifests(manifests)
                .build();
    }
}
