package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each object is either read exactly as kubectl would apply it, or rejected. */
class KubernetesRulesTest {
    private static final String SELECTED =
            "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: ";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tty: on | tty | true",
                "tty: No | tty | false",
                "securityContext: {runAsUser: 1_000} | securityContext/runAsUser | 1000",
                "securityContext: {runAsUser: 1e3} | securityContext/runAsUser | 1000",
                "env: [{name: a, value: no}] | env/0/value | \"no\"",
                "env: [{name: a, value: 12:30}] | env/0/value | \"12:30\"",
                "env: [{name: a, value: 2026-10-01}] | env/0/value | \"2026-10-01\"",
                "args: [yes, 1_000, n] | args | [\"yes\",\"1_000\",\"n\"]",
                "livenessProbe: {httpGet: {port: on}} | livenessProbe/httpGet/port | \"on\"",
                "livenessProbe: {httpGet: {port: 8_080}} | livenessProbe/httpGet/port | 8080",
                "resources: {requests: {memory: 1_000_000}} | resources/requests/memory | 1000000"
            })
    void givesAWordTheValueThatItsFieldWants(String field, String path, String value) {
        JsonNode object = object("{apiVersion: apps/v1, kind: Deployment, metadata: {name: x}, spec: {" + SELECTED
                + "{containers: [{name: c, " + field + "}]}}}}");
        assertThat(object.at("/spec/template/spec/containers/0/" + path)).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "apps/v1, kind: Deployment, spec: {paused: YES, " + SELECTED
                        + "{volumes: [{name: v, secret: {defaultMode: 0400}}], containers: []}}}"
                        + " | /spec/template/spec/volumes/0/secret/defaultMode | 256",
                "example.org/v1, kind: Database, spec: {backup: yes, mode: 0644, at: 12:30} | /spec"
                        + " | {\"backup\":true,\"mode\":420,\"at\":\"12:30\"}",
                "example.org/v1, kind: Database, labels: {backup: yes} | /metadata/labels | {\"backup\":\"yes\"}",
                "v1, kind: ConfigMap, data: {a: , b: ''} | /data | {\"b\":\"\"}"
            })
    void doesSoInEveryKind(String object, String path, String value) {
        String named = object.contains(", labels:")
                ? object.replace("labels: ", "metadata: {name: x, labels: ") + "}"
                : object.replace(", kind", ", metadata: {name: x}, kind");
        assertThat(object("{apiVersion: " + named + "}").at(path)).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "command: [sleep, 3600] | TYPE | command[1] is 3600; it must be text. Quote it.",
                "command: [id, 0100] | TYPE | command[1] is 0100; it must be text. Quote it.",
                "command: [echo, true] | TYPE | command[1] is true; it must be text. Quote it.",
                "command: [{a: b}] | TYPE | it must be text. Write one text in its place",
                "image_pull: x | UNKNOWN_FIELD | image_pull is not known to Kubernetes;",
                "image: \"nginx\u00a0\" | VALUE | Write a space for U+00A0, which only looks like one.",
                "imagePullPolicy: always | VALUE | Write imagePullPolicy: Always.",
                "ports: [{containerPort: 80, protocol: tcp}] | VALUE | Write protocol: TCP.",
                "ports: [{containerPort: 80000}] | VALUE | it must be a whole number from 1 to 65535.",
                "ports: [{containerPort: 80, name: http-for-metrics}] | VALUE | the name of a port has at most 15",
                "command: sleep | TYPE | command is \"sleep\"; it must be a list.",
                "imagepullPolicy: Always | UNKNOWN_FIELD | Write \"imagePullPolicy\" if you meant that.",
                "replicas: 2 | UNKNOWN_FIELD | replicas is not known to Kubernetes;",
                "ports: [{containerPort: \"80\"}] | TYPE | Write containerPort: 80.",
                "ports: [{containerPort: 80.5}] | TYPE | containerPort is 80.5; it must be a whole number",
                "ports: [{containerPort: 5000000000}] | TYPE | it must be a whole number of 32 bits",
                "ports: [{name: http}] | MISSING | ports[0].containerPort is missing;",
                "stdin: \"true\" | TYPE | it must be true or false, without quotes. Write stdin: true.",
                "stdin: 1 | TYPE | stdin is 1; it must be true or false",
                "resources: {requests: {CPU: 1}} | UNKNOWN_FIELD | CPU is no resource that Kubernetes knows; those of"
                        + " others have a domain, such as nvidia.com/gpu. Write \"cpu\" if you meant that.",
                "env: {A: b} | TYPE | env is an object; it must be a list.",
                "env: [{name: A, valueFrom: {secretKeyRef: {name: s, kee: k}}}] | UNKNOWN_FIELD | Write \"key\" if you"
                        + " meant that.",
                "livenessProbe: {httpGet: {port: true}} | TYPE | port is true; it must be a whole number or text."
            })
    void refusesInAContainerWhatNoClusterTakes(String field, String code, String sentence) {
        Problem problem = first("{apiVersion: apps/v1, kind: Deployment, metadata: {name: x}, spec: {" + SELECTED
                + "{containers: [{name: c, " + field + "}]}}}}");
        assertThat(problem.code()).isEqualTo(code);
        assertThat(problem.sentence()).contains(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "apps/v1, kind: Deployment, spec: {selector: {matchLabels: {a: c}}, template: {metadata: {labels: {a:"
                        + " b}}, spec: {containers: []}}} | SELECTOR | spec.selector.matchLabels.a is \"c\"; the pods of"
                        + " spec.template have \"b\" there.",
                "apps/v1, kind: DaemonSet, spec: {selector: {matchLabels: {a: c}}, template: {spec: {containers: []}}}"
                        + " | SELECTOR | the pods of spec.template have no such label.",
                "apps/v1, kind: StatefulSet, spec: {selector: {matchExpressions: [{key: a, operator: In, values:"
                        + " [c]}]}, template: {metadata: {labels: {a: b}}, spec: {containers: []}}} | SELECTOR |"
                        + " matchExpressions[0] does not hold for the pods;",
                "apps/v1, kind: Deployment, spec: {selector: {}, template: {spec: {containers: []}}} | SELECTOR |"
                        + " spec.selector is empty;",
                "apps/v1, kind: Deployment, spec: {template: {spec: {containers: []}}} | MISSING | spec.selector is"
                        + " missing;",
                "v1, kind: Secret, data: {a: p@ss} | BASE64 | data.a is not base64; a cluster takes nothing else"
                        + " there. Encode it, or write it under stringData as it is.",
                "apps/v1, kind: Deployment, spec: {selector: {a: b}, template: {spec: {containers: []}}} | SELECTOR |"
                        + " spec.selector has neither matchLabels nor matchExpressions;",
                "apps/v1, kind: Deployment, spec: {" + SELECTED + "{containers: [{name: Web_1}]}}} | NAME | DNS label",
                "apps/v1, kind: Deployment, spec: {" + SELECTED + "{containers: [], volumes: [{name: v, secret:"
                        + " {defaultMode: 755}}]}}} | VALUE | Write defaultMode: 0755 in YAML, or 493.",
                "v1, kind: ConfigMap, data: {a/b: c} | NAME | is a key that no cluster takes;",
                "v1, kind: Service, spec: {selector: {a: b c}} | VALUE | the value of a label has at most 63",
                "v1, kind: Service, spec: {type: Nodeport} | VALUE | Write type: NodePort.",
                "v1, kind: configmap | KIND_NOT_ALLOWED | Write \"ConfigMap\" if you meant that.",
                "v1, kind: Secret, data: {a: YQ} | BASE64 | data.a is not base64;",
                "v1, kind: ConfigMap, binaryData: {a: '?'} | BASE64 | or write it under data as it is.",
                "v1, kind: ConfigMap, data: {a: 1} | TYPE | data.a is 1; it must be text. Quote it.",
                "v1, kind: Service, spec: {port: 80} | UNKNOWN_FIELD | Write \"ports\" if you meant that.",
                "v1, kind: PersistentVolumeClaim, spec: {resources: {requests: {storage: 4 GB}}} | QUANTITY | storage"
                        + " is \"4 GB\";",
                "batch/v1, kind: CronJob, spec: {schedule: '@daily', suspend: maybe, jobTemplate: {spec: {template:"
                        + " {}}}} | TYPE | spec.suspend is \"maybe\"; it must be true or false"
            })
    void refusesInAnyKindWhatNoClusterTakes(String object, String code, String sentence) {
        Problem problem = first("{apiVersion: " + object.replace(", kind", ", metadata: {name: x}, kind") + "}");
        assertThat(problem.code()).isEqualTo(code);
        assertThat(problem.sentence()).contains(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "labels: {a: 🎉} | Change it, or make it an annotation.",
                "labels: {chart: shop-1.0+build} | Change it, or make it an annotation.",
                "labels: {a b: c} | is a key that no cluster takes;",
                "labels: {Example.org/a: c} | is a key that no cluster takes;",
                "annotations: {größe: c} | is a key that no cluster takes;",
                "lables: {a: b} | Write \"labels\" if you meant that."
            })
    void refusesMetadataThatNoClusterTakes(String field, String sentence) {
        assertThat(first("{apiVersion: example.org/v1, kind: Database, metadata: {name: x, " + field + "}}")
                        .sentence())
                .contains(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "labels: {app.kubernetes.io/part-of: A_b.1, e: '', none: } | labels | 2",
                "annotations: {Example.org/motd: 🎉, none: } | annotations | 1"
            })
    void takesMetadataWithoutItsNulls(String field, String map, int entries) {
        assertThat(object("{apiVersion: v1, kind: ConfigMap, metadata: {name: x, " + field + "}}")
                        .at("/metadata/" + map))
                .hasSize(entries);
    }

    private static JsonNode object(String manifest) {
        return read(manifest).orElseThrow().spec().components().get(0).manifests().stream()
                .filter(object -> object.at("/metadata/name").asText().equals("x"))
                .findFirst()
                .orElseThrow();
    }

    private static Problem first(String manifest) {
        return read(manifest).problems().get(0);
    }

    private static ReadResult<Application> read(String manifest) {
        return ApplicationReader.read(Texts.bytes(Texts.minimal().replace("#manifest", "- " + manifest)));
    }
}
