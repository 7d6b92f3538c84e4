package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A small application of one component, whose pods run shell scripts, and what the clusters have of it. */
final class BusyboxApplication {
    static final ApiResource CLAIMS = new ApiResource("v1", "persistentvolumeclaims");
    static final ApiResource JOBS = new ApiResource("batch/v1", "jobs");
    static final String IDLE = "sleep 9999";

    private final RealFederation real;
    private final String namespace;
    private final String name;

    BusyboxApplication(RealFederation real, String namespace, String name) {
        this.real = real;
        this.namespace = namespace;
        this.name = name;
    }

    static String claim(String name) {
        return "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: " + name + "},"
                + " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    }

    /**
     * Returns the Deployment {@code main}.
     *
     * @param volume the source of the volume at {@code /volume}, such as {@code emptyDir: {}}
     * @param readyIf a shell command that succeeds while the pod is ready
     */
    static String deployment(String volume, String script, String readyIf) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: main}, spec: {
                 selector: {matchLabels: {app: main}}, template: {metadata: {labels: {app: main}}, spec: {
                  terminationGracePeriodSeconds: 1, volumes: [{name: volume, %s}],
                  containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "%s"],
                   volumeMounts: [{name: volume, mountPath: /volume}],
                   readinessProbe: {exec: {command: [sh, -c, "%s"]},
                    periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 1}}]}}}}""".formatted(volume, script, readyIf);
    }

    /** Publishes a version whose spec has further {@code fields}, and returns what the command printed. */
    String publish(String fields, String... manifests) throws IOException {
        Path file = Files.writeString(real.folder().resolve(namespace + "-" + name + ".yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: %s, namespace: %s}
                spec: {%s, components: [{name: main, manifests: [%s]}]}
                """.formatted(
                        name, namespace, fields, String.join(", ", manifests).replace('\n', ' ')));
        Operator.Result result =
                new Operator(real.federation().bootstrapServers()).attempt("publish", "-f", file.toString());
        assertThat(result.code()).as(result.err()).isZero();
        return result.out() + result.err();
    }

    /** Returns {@code namespace/name}. */
    String key() {
        return namespace + "/" + name;
    }

    /** Returns the status that {@code get} shows; missing = the application is not accepted yet. */
    JsonNode status() throws IOException {
        return Json.mapper()
                .readTree(real.run("get", "apps", "-n", namespace, "-o", "json"))
                .path("items")
                .valueStream()
                .map(item -> item.path("status"))
                .filter(status -> status.path("application").asText().equals(key()))
                .findFirst()
                .orElseGet(Json.mapper()::missingNode);
    }

    void awaitServing(String cluster) {
        real.await(key() + " serves in " + cluster, () -> {
            JsonNode status = status();
            return status.path("state").asText().equals("Serving")
                    && status.at("/clusters/main").asText().equals(cluster);
        });
    }

    /** Creates an object as somebody else would, in a namespace that applications may use. */
    void createByHand(String cluster, ApiResource resource, String manifest) {
        ClusterApiClient api = api(cluster);
        if (api.get(ApiResource.NAMESPACES, null, namespace).isEmpty()) {
            api.create(
                    ApiResource.NAMESPACES,
                    null,
                    parse("{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace
                            + ", labels: {qonnect.io/applications: allowed}}}"));
        }
        api.create(resource, namespace, parse(manifest));
    }

    /** Returns the objects that are not being deleted. */
    List<JsonNode> objects(String cluster, ApiResource resource) {
        return api(cluster).list(resource, namespace, null).stream()
                .filter(object -> object.at("/metadata/deletionTimestamp").isMissingNode())
                .toList();
    }

    List<String> uids(String cluster, ApiResource resource) {
        return objects(cluster, resource).stream()
                .map(object -> object.at("/metadata/uid").asText())
                .toList();
    }

    List<JsonNode> readyPods(String cluster) {
        return objects(cluster, ApiResource.PODS).stream()
                .filter(pod -> pod.at("/status/containerStatuses/0/ready").asBoolean())
                .toList();
    }

    ClusterApiClient api(String cluster) {
        return real.federation().member(cluster).view();
    }

    static JsonNode parse(String yaml) {
        return StrictDocumentParser.readAll(("---\n" + yaml).getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .get(0)
                .value();
    }
}
