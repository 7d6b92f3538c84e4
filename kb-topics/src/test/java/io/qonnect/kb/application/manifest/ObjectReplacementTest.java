package io.qonnect.kb.application.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.ObjectReplacement.Strategy;
import io.qonnect.kb.record.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

class ObjectReplacementTest {
    private static final String PODS = "template: {metadata: {labels: {app: web, tier: front}}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}} | selector: {matchLabels: {app: web, tier: front}}, template: {} | SideBySide | selector
            Deployment  | selector: {matchLabels: {app: web, tier: front}}, template: {metadata: {labels: {app: web, tier: front}}} | selector: {matchLabels: {app: web}} | Rolling | selector
            Deployment  | selector: {matchLabels: {app: web}} | selector: {matchLabels: {app: other}}, strategy: {type: Recreate} | StopFirst | selector
            DaemonSet   | selector: {matchLabels: {app: web}} | selector: {matchLabels: {app: other}} | StopFirst | selector
            StatefulSet | serviceName: a, template: {metadata: {labels: {app: db}}}, selector: {matchLabels: {app: db}} | serviceName: b, selector: {matchLabels: {app: db}} | Rolling | serviceName
            StatefulSet | podManagementPolicy: OrderedReady, volumeClaimTemplates: [{kind: PersistentVolumeClaim, metadata: {name: d, creationTimestamp: null}, spec: {volumeMode: Filesystem, resources: {requests: {storage: 1Gi}}}, status: {phase: Pending}}] | volumeClaimTemplates: [{metadata: {name: d}, spec: {resources: {requests: {storage: 2Gi}}}}] | Rolling | volumeClaimTemplates
            StatefulSet | selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}} | selector: {matchLabels: {app: new}} | StopFirst | selector
            Service     | clusterIP: None | ports: [{port: 80}] | AtOnce | clusterIP
            Service     | clusterIP: 10.0.0.7 | clusterIP: None | AtOnce | clusterIP
            PersistentVolumeClaim | storageClassName: slow | storageClassName: fast | Kept | storageClassName
            """)
    void namesChangedFieldsAndReplacement(String kind, String before, String after, Strategy way, String fields) {
        ObjectReplacement replacement = ObjectReplacement.of(object(kind, before), object(kind, after), false)
                .orElseThrow();

        assertThat(replacement.way()).isEqualTo(way);
        assertThat(replacement.fields()).isEqualTo(fields);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | replicas: 1, selector: {matchLabels: {app: web}} | replicas: 2, selector: {matchLabels: {app: web}}
            StatefulSet | podManagementPolicy: OrderedReady, replicas: 1, serviceName: '' | replicas: 2
            StatefulSet | volumeClaimTemplates: [{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {volumeMode: Filesystem, resources: {requests: {storage: 1Gi}}}, status: {phase: Pending}}] | volumeClaimTemplates: [{metadata: {name: d}, spec: {resources: {requests: {storage: 1024Mi}}}}]
            Service     | clusterIP: 10.0.0.7, type: ClusterIP | type: NodePort
            PersistentVolumeClaim | storageClassName: given, volumeName: v, volumeMode: Filesystem | accessModes: []
            """)
    void updatesMutableFieldsInPlace(String kind, String before, String after) {
        assertThat(ObjectReplacement.of(object(kind, before), object(kind, after), false))
                .isEmpty();
    }

    @Test
    void stopsFirstWhenPodsMustNotOverlap() {
        JsonNode before = object("Deployment", "selector: {matchLabels: {app: web}}, " + PODS);

        assertThat(ObjectReplacement.of(before, object("Deployment", "selector: {matchLabels: {tier: front}}"), true)
                        .orElseThrow()
                        .way())
                .isEqualTo(Strategy.StopFirst);
    }

    @Test
    void dataOfAnImmutableConfigMapAreReplaced() {
        JsonNode before = yaml("{kind: ConfigMap, metadata: {name: settings}, immutable: true, data: {colour: red}}");

        assertThat(ObjectReplacement.of(before, yaml("{kind: ConfigMap, immutable: true, data: {colour: red}}"), false))
                .isEmpty();
        assertThat(ObjectReplacement.of(
                                before,
                                yaml(
                                        "{kind: ConfigMap, metadata: {name: settings}, immutable: true, data: {colour: blue}}"),
                                false)
                        .orElseThrow()
                        .sentence())
                .isEqualTo("ConfigMap settings is made anew, as its data changes; it is missing for a moment.");
    }

    @Test
    void describesReplacement() {
        ObjectReplacement replacement = ObjectReplacement.of(
                        object("Deployment", "selector: {matchLabels: {app: web}}"),
                        object("Deployment", "selector: {matchLabels: {app: other}}"),
                        false)
                .orElseThrow();

        assertThat(replacement.sentence())
                .isEqualTo(
                        "Deployment web is made anew, as its selector changes; its old pods serve until the new ones are"
                                + " available.");
    }

    private static JsonNode object(String kind, String spec) {
        return yaml("{kind: " + kind + ", metadata: {name: web}, spec: {" + spec + "}}");
    }

    private static JsonNode yaml(String text) {
        return Json.mapper().valueToTree(new Yaml().load(text));
    }
}
