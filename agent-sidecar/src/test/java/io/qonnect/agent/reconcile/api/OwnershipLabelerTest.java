package io.qonnect.agent.reconcile.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnershipLabelerTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/app/web");

    private static ObjectNode marked(String yaml) {
        JsonNode object = StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
        return new OwnershipLabeler("here").mark(object, WEB, new Stamp(7, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "apps/v1, Deployment, /spec/template",
        "apps/v1, StatefulSet, /spec/template",
        "apps/v1, DaemonSet, /spec/template",
        "batch/v1, Job, /spec/template",
        "batch/v1, CronJob, /spec/jobTemplate/spec/template"
    })
    void labelsThePodsOfWorkloads(String apiVersion, String kind, String template) {
        ObjectNode object = marked(
                "{apiVersion: " + apiVersion + ", kind: " + kind
                        + ", metadata: {name: web, namespace: shop}, spec: {template: {spec: {}}, jobTemplate: {spec: {template: {spec: {}}}}}}");

        ObjectNode pod = object.at(template).deepCopy();
        pod.withObject("/metadata").put("namespace", "shop");
        assertThat(OwnershipLabeler.ownerOf(pod)).isEqualTo(new ObjectOwner("shop", "app", "web"));
    }

    /** Kustomize writes its common labels into both templates and selectors, which must keep matching. */
    @Test
    void keepsUserLabelsInTheTemplate() {
        ObjectNode object = marked("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: shop}
                spec:
                  selector: {matchLabels: {app.kubernetes.io/managed-by: kustomize}}
                  template: {metadata: {labels: {app.kubernetes.io/managed-by: kustomize}}}
                """);

        assertThat(object.at("/spec/template/metadata/labels/app.kubernetes.io~1managed-by")
                        .asText())
                .isEqualTo("kustomize");
        assertThat(object.at("/metadata/labels/app.kubernetes.io~1managed-by").asText())
                .isEqualTo("qonnect");
    }

    /**
     * The server records the agent as the owner of {@code stringData}, but stores the values in {@code data}. A key
     * that a later wish omits would therefore never be removed from {@code data}.
     */
    @Test
    void movesSecretTextsToData() {
        ObjectNode secret = marked("{apiVersion: v1, kind: Secret, metadata: {name: web, namespace: shop},"
                + " data: {a: b2xk, b: b2xk}, stringData: {a: new, c: ü}}");

        assertThat(secret.has("stringData")).isFalse();
        assertThat(secret.path("data")).hasToString("{\"a\":\"bmV3\",\"b\":\"b2xk\",\"c\":\"w7w=\"}");
    }

    @Test
    void leavesAnInvalidSecretUnchanged() {
        ObjectNode secret = marked(
                "{apiVersion: v1, kind: Secret, metadata: {name: web, namespace: shop}, stringData: {a: {b: c}}}");

        assertThat(secret.path("stringData")).hasToString("{\"a\":{\"b\":\"c\"}}");
    }

    /** The pod template of a custom resource may not allow labels, or may give labels another meaning. */
    @ParameterizedTest
    @CsvSource({"camel.apache.org/v1, Integration", "kafka.strimzi.io/v1, KafkaUser", "serving.knative.dev/v1, Service"
    })
    void leavesTemplatesOfOtherKindsUnchanged(String apiVersion, String kind) {
        ObjectNode object = marked("{apiVersion: " + apiVersion + ", kind: " + kind
                + ", metadata: {name: web, namespace: shop}, spec: {template: {spec: {}}}}");

        assertThat(object.at("/spec/template")).hasToString("{\"spec\":{}}");
    }
}
