package io.qonnect.agent.loop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.JsonHash;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Builds objects and commands of the namespace {@code shop} from YAML. */
final class Manifests {
    static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");

    private Manifests() {}

    static ObjectNode yaml(String fields) {
        return (ObjectNode) StrictDocumentParser.read(("{" + fields + "}").getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }

    static ObjectNode object(String apiVersion, String kind, String name, String fields) {
        ObjectNode object = yaml(fields).put("apiVersion", apiVersion).put("kind", kind);
        object.withObject("/metadata").put("name", name).put("namespace", "shop");
        return object;
    }

    static ObjectNode configMap(String name, String data) {
        return object("v1", "ConfigMap", name, "data: {" + data + "}");
    }

    static ObjectNode claim(String name) {
        return object("v1", "PersistentVolumeClaim", name, "spec: {resources: {requests: {storage: 1Gi}}}");
    }

    /** Returns a claim that has a volume. */
    static ObjectNode boundClaim(String name) {
        ObjectNode claim = claim(name);
        claim.withObject("/spec").put("volumeName", "volume-of-" + name);
        return claim;
    }

    static ObjectNode deployment(String name, String podSpec) {
        return object("apps/v1", "Deployment", name, "spec: {replicas: 1, " + template(name, podSpec) + "}");
    }

    /** Returns a StatefulSet with the claim template {@code data}. */
    static ObjectNode statefulSet(String name, String podSpec) {
        return object(
                "apps/v1",
                "StatefulSet",
                name,
                "spec: {replicas: 1, volumeClaimTemplates: [{metadata: {name: data}}], " + template(name, podSpec)
                        + "}");
    }

    static ObjectNode job(String name, String spec, String podSpec) {
        ObjectNode job = object("batch/v1", "Job", name, "spec: {" + template(name, podSpec) + ", " + spec + "}");
        job.withObject("/metadata/annotations").put(Command.MANIFEST_HASH_ANNOTATION, JsonHash.of(job.path("spec")));
        return job;
    }

    static ObjectNode service(String name, String type, String app) {
        return object("v1", "Service", name, "spec: {type: " + type + ", selector: {app: " + app + "}}");
    }

    private static String template(String app, String podSpec) {
        return "template: {metadata: {labels: {app: " + app + "}}, spec: {" + podSpec + "}}";
    }

    static String reading(String configMap) {
        return "containers: [{name: main, envFrom: [{configMapRef: {name: " + configMap + "}}]}]";
    }

    static String mounting(String claim) {
        return "volumes: [{name: disk, persistentVolumeClaim: {claimName: " + claim + "}}]";
    }

    /** Returns a pod of {@link #WEB} on a node. A revision makes it the pod of a Deployment or StatefulSet. */
    static ObjectNode pod(String name, String controller, String revision, String spec, String status) {
        ObjectNode pod = object("v1", "Pod", name, "spec: {nodeName: n1, " + spec + "}, status: {" + status + "}");
        pod.withObject("/metadata").set("labels", WatchedCluster.LABELS.labelsOf(WEB));
        if (!revision.isEmpty()) {
            pod.withObject("/metadata/labels").put("controller-revision-hash", revision);
        }
        pod.withObject("/metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("name", controller)
                .put("controller", true);
        return pod;
    }

    /** Returns the command of {@link #WEB} for a new version. */
    static Command run(long version, JsonNode... objects) {
        return run(WEB, version, version, objects);
    }

    static Command run(ComponentKey component, long seq, long generation, JsonNode... objects) {
        return Command.builder(component, new Stamp(7, seq), generation, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
    }

    static Command moveAway(long seq) {
        return Command.builder(WEB, new Stamp(7, seq), seq, Command.Action.Stop).build();
    }

    static Command delete(ComponentKey component, long seq) {
        return Command.builder(component, new Stamp(7, seq), seq, Command.Action.Stop)
                .permanent(true)
                .build();
    }
}
