package io.qonnect.admission.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.Texts;
import org.junit.jupiter.api.Test;

/**
 * Tests objects as {@code kubectl get -o yaml} prints them: fields that the server set must not become part of the
 * wish.
 */
class ServerFieldRemoverTest {
    @Test
    void aDeploymentHasNoRevision() {
        JsonNode deployment = read("""
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: api, uid: 1f, annotations: {
              deployment.kubernetes.io/revision: '7', kubectl.kubernetes.io/last-applied-configuration: '{}', team: blue}},
             spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}},
              spec: {containers: [{name: api, image: 'api:1'}]}}}}\
            """);

        assertThat(deployment.path("metadata").toString())
                .isEqualTo("{\"name\":\"api\",\"annotations\":{\"team\":\"blue\"},\"namespace\":\"mini\"}");
    }

    @Test
    void annotationsThatAreAllOfServersLeaveNothing() {
        JsonNode map = read("""
            {apiVersion: v1, kind: ConfigMap, metadata: {name: c, annotations: {
              kubectl.kubernetes.io/last-applied-configuration: '{}'}}}\
            """);

        assertThat(map.path("metadata").has("annotations")).isFalse();
    }

    @Test
    void aServiceHasNoAddressOfItsCluster() {
        String service =
                "{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {clusterIP: %s, clusterIPs: [%s],"
                        + " ports: [{port: 80}]}}";

        assertThat(read(service.formatted("10.96.4.7", "10.96.4.7"))
                        .path("spec")
                        .toString())
                .isEqualTo("{\"ports\":[{\"port\":80}]}");
        assertThat(read(service.formatted("None", "None")).at("/spec/clusterIP").asText())
                .isEqualTo("None");
    }

    @Test
    void anObjectHasNoFinalizersOfKubernetesItself() {
        JsonNode claim = read("""
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, finalizers: [kubernetes.io/pvc-protection]},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\
            """);

        assertThat(claim.path("metadata").has("finalizers")).isFalse();
    }

    @Test
    void aClaimHasAVolumeOnlyIfItsUserChoseIt() {
        String claim =
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data%s}, spec: {volumeName: pvc-1f,"
                        + " accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
        String bound =
                ", annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes'}";

        assertThat(read(claim.formatted(bound)).path("spec").has("volumeName")).isFalse();
        assertThat(read(claim.formatted("")).path("spec").has("volumeName")).isTrue();
    }

    @Test
    void aJobHasNoSelectorOfAnotherCluster() {
        JsonNode job = read("""
            {apiVersion: batch/v1, kind: Job, metadata: {name: load, labels: {controller-uid: 1f, job-name: load}},
             spec: {selector: {matchLabels: {batch.kubernetes.io/controller-uid: 1f}},
              template: {metadata: {labels: {batch.kubernetes.io/controller-uid: 1f, controller-uid: 1f, job-name: load,
               batch.kubernetes.io/job-name: load, app: load}}, spec: {restartPolicy: Never,
               containers: [{name: load, image: 'load:1'}]}}}}\
            """);

        assertThat(job.path("spec").has("selector")).isFalse();
        assertThat(job.at("/spec/template/metadata/labels").toString()).isEqualTo("{\"app\":\"load\"}");
        assertThat(job.path("metadata").has("labels")).isFalse();
    }

    private static JsonNode read(String manifest) {
        String text = Texts.minimal().replace("#manifest", "- " + manifest.replace("\n", " "));
        return ApplicationReader.read(Texts.bytes(text)).orElseThrow().spec().components().get(0).manifests().stream()
                .filter(object -> !object.at("/metadata/name").asText().equals("web"))
                .findFirst()
                .orElseThrow();
    }
}
