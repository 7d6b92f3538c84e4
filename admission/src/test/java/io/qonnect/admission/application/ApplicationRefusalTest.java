package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationRefusalTest {
    @Test
    void refusesMorePartsThanADecisionCanName() {
        assertThat(ApplicationReader.read(parts(256, 0)).problems()).isEmpty();
        assertThat(ApplicationReader.read(parts(257, 0)).sentences())
                .singleElement()
                .asString()
                .startsWith("spec.components has 257 components; at most 256 are taken. Make several applications");
        assertThat(ApplicationReader.read(parts(50, 40)).problems()).isEmpty();
        assertThat(ApplicationReader.read(parts(50, 41)).sentences())
                .singleElement()
                .asString()
                .startsWith("spec.components has 2050 entries of connectivity in all; at most 2000 are taken.");
    }

    /** Returns an application with {@code components} components, each of which consumes {@code consumes} others. */
    private static byte[] parts(int components, int consumes) {
        StringBuilder text = new StringBuilder(
                "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: mini}, spec: {components: [\n");
        for (int i = 0; i < components; i++) {
            text.append("{name: c").append(i).append(", connectivity: [");
            for (int j = 1; j <= consumes; j++) {
                text.append("{target: c").append((i + j) % components).append("}, ");
            }
            text.append("], manifests: [{apiVersion: v1, kind: Service, metadata: {name: c")
                    .append(i)
                    .append("}, spec: {ports: [{port: 80}]}}]},\n");
        }
        return Texts.bytes(text.append("]}}").toString());
    }

    @Test
    void acceptsTheTextsThatAreSpoiltHere() {
        assertThat(ApplicationReader.read(Texts.bytes(Texts.minimal())).problems())
                .isEmpty();
        assertThat(ApplicationReader.read(Texts.bytes(Texts.shop())).problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "energy: 0, cost: 0 | spec.qos.weights has the sum 0; at least one weight must be above 0",
                "energy: -1 | spec.qos.weights.energy is -1; weights must be finite numbers of at least 0",
                "energy: .nan | spec.qos.weights.energy is .nan; numbers must be finite",
                "energy: NaN | spec.qos.weights.energy is \"NaN\"; weights must be finite numbers of at least 0",
                "energy: '1' | spec.qos.weights.energy is \"1\"; weights must be finite numbers of at least 0",
                "energy: 1e308, cost: 1e308 | spec.qos.weights has the sum Infinity; at least one",
                "cost: 1, pricing: 1 | spec.qos.weights has both cost and pricing; pricing is another name for cost",
                "enrgy: 1 | spec.qos.weights.enrgy is not known; fields here are energy, cost, performance, carbon,"
                        + " latency, pricing. Write \"energy\" if you meant that.",
                "carbn: 1 | Write \"carbon\" if you meant that."
            })
    void refusesWeightsThatMeanNothing(String weights, String sentence) {
        Problem problem = only(spec("qos: {weights: {" + weights + "}}"));
        assertThat(problem.sentence()).contains(sentence);
        assertThat(problem.line()).isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "qos: {algorithm: Optimizer} | ALGORITHM_NOT_BUILT | is \"Optimizer\"; it must be Borda, WeightedSum,"
                        + " TOPSIS or Proportional; Optimizer is not built yet",
                "qos: {algorithm: borda} | VALUE | is \"borda\"; it must be Borda, WeightedSum, TOPSIS or Proportional. Write"
                        + " \"Borda\" if you meant that.",
                "qos: {algorithm: Magic} | VALUE | is \"Magic\"; it must be Borda, WeightedSum, TOPSIS or Proportional. Choose one"
                        + " of them.",
                "qos: {slos: []} | FIELD_NOT_ENFORCED | spec.qos.slos is not enforced by this version; fields here are"
                        + " weights,",
                "qos: {constraints: [{metric: power.node, op: lte, value: 3}]} | UNIT | spec.qos.constraints[0].value"
                        + " is \"3\", a number without a unit; it must be",
                "qos: {constraints: [{metric: cost.node, op: lte, value: '0.40'}]} | UNIT | is \"0.40\", a number"
                        + " without a unit",
                "qos: {constraints: [{metric: cost.node, op: lte, value: 1 EUR/h, enforcement: Prefered}]} | VALUE |"
                        + " it must be Preferred or Required. Write \"Preferred\" if you meant that.",
                "qos: {constraints: [{metric: power.nod, op: lte, value: 3 W}]} | VALUE | Write \"power.node\" if you"
                        + " meant that",
                "qos: {constraints: [{metric: power.node, op: eq, value: 3 W}]} | VALUE | is \"eq\"; it must be lt,"
                        + " lte, gt or gte",
                "qos: {constraints: [{metric: power.node, op: lt}]} | MISSING | spec.qos.constraints[0].value is"
                        + " missing; it must be given",
                "qos: {constraints: [{metric: power.node, op: lt, value: -3 W}]} | UNIT | is \"-3 W\", negative",
                "qos: {whenUnknown: Guess} | VALUE | it must be Exclude, Penalize or Ignore",
                "failover: {cluster: {tolerationSeconds: 30s}} | TYPE | is \"30s\"; it must be a whole number from 0"
                        + " to 315360000",
                "failover: {fencing: strict} | VALUE | is \"strict\"; it must be None or Strict. Write \"Strict\" if"
                        + " you meant that.",
                "failover: {failback: {}} | FIELD_NOT_ENFORCED | spec.failover.failback is not enforced",
                "rescheduling: {cooldown: 30} | UNIT | is \"30\", a number without a unit; it must be a span of time",
                "rescheduling: {minImprovementPercent: 101} | VALUE | is 101; it must be a number from 0 to 100",
                "rescheduling: {rescheduleWhen: {}} | FIELD_NOT_ENFORCED | spec.rescheduling.rescheduleWhen is not"
                        + " enforced",
                "placement: {spreadConstraints: []} | FIELD_NOT_ENFORCED | spec.placement.spreadConstraints is not"
                        + " enforced",
                "placement: {clusterAffinity: {clusterNames: [Fog_1]}} | NAME | it must be a DNS label",
                "placement: {clusterAffinity: {labelSelector: {matchExpressions: []}}} | FIELD_NOT_ENFORCED |"
                        + " matchExpressions is not enforced",
                "startDeadline: 600 | UNIT | spec.startDeadline is \"600\", a number without a unit; it must be a span"
                        + " of time",
                "startDeadline: 0s | VALUE | spec.startDeadline is \"0s\"; it must be at least 1 s",
                "suspension: {} | FIELD_NOT_ENFORCED | spec.suspension is not enforced",
                "colour: red | UNKNOWN_FIELD | spec.colour is not known; fields here are components, placement,"
                        + " startDeadline, adopt, namespaceLabels, hooks, source, claims, qos, failover, rescheduling, rollout, deletionPolicy. Remove it.",
                "adopt: please | TYPE | spec.adopt is \"please\"; it must be true or false. Write adopt: true"
            })
    void refusesWhatIsNotEnforcedInASpec(String yaml, String code, String sentence) {
        Problem problem = only(spec(yaml));
        assertThat(problem.code()).isEqualTo(code);
        assertThat(problem.sentence()).contains(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tier: mist | VALUE | spec.components[0].tier is \"mist\"; it must be cloud, fog or edge",
                "tier: [fog, fog] | VALUE | each tier may be named once",
                "tier: [] | VALUE | Write tier: any for all tiers",
                "replicas: three | TYPE | spec.components[0].replicas is \"three\"; it must be a whole number from 0"
                        + " to 1000. Write such a number.",
                "replicas: 1001 | VALUE | is 1001; it must be a whole number from 0 to 1000",
                "replicas: -1 | VALUE | is -1; it must be a whole number",
                "replica: 2 | UNKNOWN_FIELD | Write \"replicas\" if you meant that",
                "startDeadline: soon | UNIT | spec.components[0].startDeadline is \"soon\"; it must be a span of time",
                "startDeadline: 500ms | VALUE | spec.components[0].startDeadline is \"500ms\"; it must be at least 1 s",
                "serviceLevel: 200ms | TYPE | spec.components[0].serviceLevel is \"200ms\"; it must be an object",
                "serviceLevel: {window: 5m} | MISSING | has no limit; a service level has latencyP95, errorRate or both",
                "serviceLevel: {latencyP99: 1s} | UNKNOWN_FIELD | Write \"latencyP95\" if you meant that",
                "serviceLevel: {latencyP95: 200} | UNIT | with its unit, ms or s. Write it like latencyP95: 200ms",
                "serviceLevel: {latencyP95: 0ms} | VALUE | it must be a time above 0",
                "serviceLevel: {errorRate: 0.01} | UNIT | Write it like errorRate: 1%",
                "serviceLevel: {errorRate: 100%} | VALUE | it must be a share of at least 0 % and below 100 %",
                "serviceLevel: {errorRate: 1%, window: 1s} | VALUE | it must be from 10s to 6h",
                "serviceLevel: {errorRate: 1%, window: 5 min} | UNIT | Write window: \"5m\"",
                "dependsOn: [] | FIELD_NOT_ENFORCED | spec.components[0].dependsOn is not enforced",
                "connectivity: [{target: web}] | SELF_EDGE | is \"web\"; a component does not consume itself",
                "connectivity: [{target: wab}] | UNKNOWN_COMPONENT | is \"wab\"; it must be a component of this"
                        + " application: web. Write \"web\"",
                "connectivity: [{port: 80}] | MISSING | spec.components[0].connectivity[0].target is missing",
                "manifestFiles: [a.yaml] | FIELD_NOT_ENFORCED | Publish it with `qonnect publish -f`"
            })
    void refusesWhatIsWrongWithAComponent(String yaml, String code, String sentence) {
        Problem problem = only(Texts.minimal().replace("#component", yaml));
        assertThat(problem.code()).isEqualTo(code);
        assertThat(problem.sentence()).contains(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: x}, spec: {selector: {matchLabels: {a: b}},"
                        + " template: {metadata: {labels: {a: b}}, spec: {containers: []}}}} | DaemonSet/x",
                "{apiVersion: batch/v1, kind: Job, metadata: {name: x}, spec: {template: {spec: {containers: []}}}} |"
                        + " Job/x",
                "{apiVersion: example.org/v1, kind: Database, metadata: {name: x}} | Database.example.org/x"
            })
    void refusesUnstoppableKindsWithStrictFencing(String manifest, String id) {
        String text = manifest(manifest);
        assertThat(ApplicationReader.read(Texts.bytes(text)).isOk()).isTrue();
        Problem problem = only(text.replace("#spec", "failover: {fencing: Strict}"));
        assertThat(problem.code()).isEqualTo(ErrorCodes.CANNOT_BE_FENCED);
        assertThat(problem.sentence())
                .contains("is " + id + ", whose pods nobody can stop in a cluster that is cut off");
    }

    @Test
    void refusesOrderedStatefulSetWithStrictFencing() {
        String text = manifest("{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: x}, spec: {#policy selector:"
                        + " {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers:"
                        + " []}}}}")
                .replace("#spec", "failover: {fencing: Strict}");
        assertThat(ApplicationReader.read(Texts.bytes(text.replace("#policy", "")))
                        .isOk())
                .isTrue();
        String two = text.replace("#component", "replicas: 2");
        assertThat(only(two.replace("#policy", "")).sentence())
                .contains("which stops its pods one after the other")
                .endsWith("Write podManagementPolicy: Parallel in its spec, or replicas: 1.");
        assertThat(only(text.replace("#policy", "replicas: 2,")).sentence())
                .as("one that has its own number beside a Deployment of one")
                .contains("which stops its pods one after the other");
        assertThat(ApplicationReader.read(Texts.bytes(two.replace("#policy", "podManagementPolicy: Parallel,")))
                        .isOk())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Namespace, v1",
        "Node, v1",
        "PersistentVolume, v1",
        "Pod, v1",
        "ReplicaSet, apps/v1",
        "ClusterRole, rbac.authorization.k8s.io/v1",
        "ClusterRoleBinding, rbac.authorization.k8s.io/v1",
        "CustomResourceDefinition, apiextensions.k8s.io/v1",
        "ValidatingWebhookConfiguration, admissionregistration.k8s.io/v1"
    })
    void refusesKindsThatAreTheClustersOwn(String kind, String apiVersion) {
        Problem problem = only(manifest("{apiVersion: " + apiVersion + ", kind: " + kind + ", metadata: {name: x}}"));
        assertThat(problem.code()).isEqualTo(ErrorCodes.KIND_NOT_ALLOWED);
        assertThat(problem.sentence())
                .contains(
                        "spec.components[0].manifests[1].kind is \"" + kind + "\"; an application may have ConfigMap,");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ClusterRole | rbac.authorization.k8s.io/v1 | Write a Role for what it needs in its own namespace",
                "ClusterRoleBinding | rbac.authorization.k8s.io/v1 | Write a RoleBinding for what it needs",
                "CustomResourceDefinition | apiextensions.k8s.io/v1 | objects of its kind may stay",
                "Pod | v1 | Write a Deployment, or a Job",
                "Namespace | v1 | the agent makes the namespace"
            })
    void saysWhatToDoInsteadOfARefusedKind(String kind, String apiVersion, String instead) {
        assertThat(only(manifest("{apiVersion: " + apiVersion + ", kind: " + kind + ", metadata: {name: x}}"))
                        .sentence())
                .contains(instead);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: x}, spec: {}} | KIND_NOT_ALLOWED"
                        + " | a Deployment must be of apps/v1",
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: x}} | MISSING | spec is missing",
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: x}, spec: {selector: {matchLabels: {a: b}},"
                        + " template: {metadata: web}}} | TYPE | spec.template.metadata is \"web\"; it must be an object",
                "{kind: Service, metadata: {name: x}} | MISSING | apiVersion is missing",
                "{apiVersion: v1, kind: ConfigMap} | MISSING | metadata is missing",
                "{apiVersion: v1, kind: ConfigMap, metadata: {}} | MISSING | metadata.name is missing",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, generateName: x-}} | UNKNOWN_FIELD | Write name"
                        + " instead",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: other}} | FOREIGN_NAMESPACE | is"
                        + " \"other\"; objects go to the namespace of their application, \"mini\"",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: kube-system}} | FOREIGN_NAMESPACE |"
                        + " is \"kube-system\"",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, finalizers: [a]}} | UNKNOWN_FIELD |"
                        + " metadata.finalizers is not allowed",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, labels: {qonnect.io/app: y}}} | RESERVED_LABEL"
                        + " | is in the domain qonnect.io",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, annotations: {a.qonnect.io/b: y}}} |"
                        + " RESERVED_LABEL | is in the domain qonnect.io",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a..b}} | NAME | is \"a..b\"; a name must be at"
                        + " most 253",
                "{apiVersion: v1, kind: Service, metadata: {name: a.b}} | NAME | the name of a Service must be a DNS"
                        + " label",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {port: 80}} | TYPE | data.port is 80; it"
                        + " must be text. Quote it.",
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a:"
                        + " b}}, template: {metadata: {labels: {a: b}}, spec: {containers: []}}}} | DUPLICATE_OBJECT | is"
                        + " Deployment/web, as is spec.components[0].manifests[0] on line 9",
                "text | TYPE | spec.components[0].manifests[1] is \"text\"; it must be an object"
            })
    void refusesObjectsThatMayNotBe(String object, String code, String sentence) {
        Problem problem = only(manifest(object));
        assertThat(problem.code()).isEqualTo(code);
        assertThat(problem.sentence()).contains(sentence);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hostNetwork: true",
                "hostPID: true",
                "hostIPC: true",
                "volumes: [{name: v, hostPath: {path: /}}]",
                "securityContext: {sysctls: [{name: a, value: b}]}",
                "securityContext: {seccompProfile: {type: Unconfined}}",
                "ephemeralContainers: [{name: e}]",
                "initContainers: [{name: i, securityContext: {privileged: true}}]",
                "initContainers: [{name: i, securityContext: {capabilities: {add: [SYS_ADMIN]}}}]",
                "initContainers: [{name: i, securityContext: {procMount: Unmasked}}]",
                "initContainers: [{name: i, ports: [{containerPort: 80, hostPort: 80}]}]"
            })
    void refusesPodsThatReachOutOfTheirSandbox(String pod) {
        Problem problem = only(Texts.minimal().replace("#pod", pod));
        assertThat(problem.code()).isEqualTo(ErrorCodes.POD_SECURITY);
        assertThat(problem.path()).startsWith("spec.components[0].manifests[0].spec.template.spec.");
        assertThat(problem.sentence()).contains("pods of an application may not reach out of their sandbox");
    }

    /**
     * A list with duplicate keys must be refused, because every cluster refuses to apply such a list, even where
     * {@code kubectl create} accepts it.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "initContainers: [{name: i, env: [{name: A}, {name: B}, {name: A}]}] | initContainers[0].env[2] | name"
                        + " \"A\" | initContainers[0].env[0]",
                "initContainers: [{name: i, ports: [{containerPort: 80}, {containerPort: 80, name: b, protocol:"
                        + " TCP}]}] | initContainers[0].ports[1] | containerPort \"80\" and protocol \"TCP\" |"
                        + " initContainers[0].ports[0]",
                "initContainers: [{name: i, volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /a}]}] |"
                        + " initContainers[0].volumeMounts[1] | mountPath \"/a\" | initContainers[0].volumeMounts[0]",
                "initContainers: [{name: i}, {name: i}] | initContainers[1] | name \"i\" | initContainers[0]",
                "volumes: [{name: v, emptyDir: {}}, {name: v, emptyDir: {}}] | volumes[1] | name \"v\" | volumes[0]",
                "imagePullSecrets: [{name: s}, {name: s}] | imagePullSecrets[1] | name \"s\" | imagePullSecrets[0]"
            })
    void refusesEntriesThatClustersCannotTellApart(String pod, String second, String same, String first) {
        Problem problem = only(Texts.minimal().replace("#pod", pod));
        String path = "spec.components[0].manifests[0].spec.template.spec.";
        assertThat(problem.code()).isEqualTo(ErrorCodes.DUPLICATE_ENTRY);
        assertThat(problem.path()).isEqualTo(path + second);
        assertThat(problem.sentence()).contains("has " + same + ", as has " + path + first + " on line ");
    }

    @Test
    void refusesAServiceWithOnePortTwice() {
        String service = "{apiVersion: v1, kind: Service, metadata: {name: x}, spec: {ports: "
                + "[{port: 80, name: a}, {port: 80, name: b, targetPort: 90}]}}";
        assertThat(only(manifest(service)).sentence())
                .contains("spec.ports[1] has port \"80\" and protocol \"TCP\", as has ")
                .endsWith("; clusters tell the entries of ports apart by that. Remove one of the two.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "initContainers: [{name: i, ports: [{containerPort: 53}, {containerPort: 53, protocol: UDP}]}]",
                "initContainers: [{name: i, env: [{name: A}]}, {name: j, env: [{name: A}]}]",
                "initContainers: [{name: i, envFrom: [{configMapRef: {name: a}}, {configMapRef: {name: a}}]}]"
            })
    void takesEntriesThatClustersTellApart(String pod) {
        assertThat(ApplicationReader.read(Texts.bytes(Texts.minimal().replace("#pod", pod)))
                        .problems())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet apps/v1", "DaemonSet apps/v1", "Job batch/v1"})
    void refusesThemInEveryKindThatMakesPods(String kind) {
        String[] parts = kind.split(" ", -1);
        String selector = parts[0].equals("Job") ? "" : "selector: {matchLabels: {a: b}}, ";
        String pod = "template: {metadata: {labels: {a: b}}, spec: {hostPID: true, containers: []}}}";
        String object = "{apiVersion: " + parts[1] + ", kind: " + parts[0] + ", metadata: {name: x}, spec: {" + selector
                + pod + "}";
        assertThat(only(manifest(object)).path())
                .isEqualTo("spec.components[0].manifests[1].spec.template.spec.hostPID");
        String cron =
                "{apiVersion: batch/v1, kind: CronJob, metadata: {name: x}, spec: {schedule: \"@daily\", jobTemplate:"
                        + " {spec: {"
                        + pod + "}}}";
        assertThat(only(manifest(cron)).path()).endsWith("spec.jobTemplate.spec.template.spec.hostPID");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodeSelector: {accelerator: a100}",
                "nodeName: worker-7",
                "initContainers: [{name: i, resources: {limits: {nvidia.com/gpu: 1}}}]"
            })
    void acceptsNodeRequirementsWithoutNamedClusters(String pod) {
        assertThat(problems(Texts.minimal().replace("#pod", pod))).isEmpty();
    }

    @Test
    void acceptsWhatEveryNodeHas() {
        String pod = "nodeSelector: {kubernetes.io/os: linux}\n            "
                + "initContainers: [{name: i, resources: {limits: {nvidia.com/gpu: 0, cpu: 1}}}]";
        assertThat(problems(Texts.minimal().replace("#pod", pod))).isEmpty();
        String everyNode = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: x}, spec: {selector: {matchLabels:"
                + " {a: b}}, template: {metadata: {labels: {a: b}}, spec: {nodeSelector: {gpu: a100}, containers: []}}}}";
        assertThat(problems(manifest(everyNode))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1Pi1", "-100m", "abc", "2e15"})
    void refusesQuantitiesThatKubernetesDoesNotKnow(String quantity) {
        Problem problem = only(Texts.minimal()
                .replace("#pod", "initContainers: [{name: i, resources: {requests: {memory: " + quantity + "}}}]"));
        assertThat(problem.code()).isEqualTo(ErrorCodes.QUANTITY);
        assertThat(problem.path()).endsWith("initContainers[0].resources.requests.memory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "kube-system", "istio-system", "qonnect", "qonnect-x"})
    void refusesReservedNamespaces(String namespace) {
        assertThat(only(Texts.minimal().replace("name: mini", "name: " + namespace))
                        .sentence())
                .contains("metadata.name is \"" + namespace + "\"; the namespaces default, istio-system, kube-*");
        assertThat(only(Texts.minimal().replace("name: mini", "name: mini, namespace: " + namespace))
                        .code())
                .isEqualTo(ErrorCodes.RESERVED_NAMESPACE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: Application | kind: App | kind is \"App\"; it must be Application",
                "qonnect.io/v1alpha1 | v1 | apiVersion is \"v1\"; it must be qonnect.io/v1alpha1",
                "name: mini | name: Mini_1 | metadata.name is \"Mini_1\"; it must be a DNS label",
                "name: mini | namespace: x | metadata.name is missing",
                "kind: Application | kind: Application\\nstatus: {} | status is not enforced"
            })
    void refusesWhatIsWrongWithTheHead(String old, String replacement, String sentence) {
        assertThat(only(Texts.minimal().replace(old, replacement.replace("\\n", "\n")))
                        .sentence())
                .contains(sentence);
    }

    /**
     * For a bare manifest, the error message must say where the manifest belongs. It must not suggest splitting a
     * single Deployment into components.
     */
    @ParameterizedTest
    @ValueSource(strings = {"", "---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\n"})
    void saysWhereAManifestBelongs(String more) {
        String manifest = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, labels: {app: web}}
            spec: {replicas: 2, selector: {matchLabels: {app: web}}}
            """;
        assertThat(ApplicationReader.read(Texts.bytes(manifest + more)).sentences())
                .containsExactly(
                        "line 2, column 1: kind is \"Deployment\"; it must be Application, and manifests are in the"
                                + " components of one. Put it under spec.components[].manifests as it is, or name its file"
                                + " under manifestFiles.");
    }

    @Test
    void refusesAComponentTwiceAndAnEdgeWithoutService() {
        String second = "\n  - name: web\n    connectivity: [{target: db}]\n    manifests:"
                + " [{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}]\n  - name: db\n    manifests:"
                + " [{apiVersion: v1, kind: ConfigMap, metadata: {name: d}}]\n";
        assertThat(problems(Texts.minimal().replace("  #spec", second)))
                .extracting(Problem::sentence)
                .satisfiesExactly(
                        s -> assertThat(s)
                                .contains("spec.components[1].name is \"web\", as is the component on line 6"),
                        s -> assertThat(s).contains("consumes db, which has no Service with a port"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "db.host | consumed | ",
                "db.adress | consumed | holds ${db.adress}; a component has host, port or address. Write ${db.host} or"
                        + " another",
                "db.host | | holds ${db.host}; only a component under connectivity may be named",
                "db.user | consumed | ",
                "db.user | | ",
                "web.port | | ",
                "web.description | | ",
            })
    void refusesOnlyPlaceholdersOfOtherComponents(String asked, String consumed, String sentence) {
        String text = manifest("{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: '${" + asked + "}'}}")
                .replace("#component", consumed == null ? "" : "connectivity: [{target: db}]")
                .replace(
                        "  #spec",
                        "  - {name: db, manifests: [{apiVersion: v1, kind: Service, metadata: {name: db},"
                                + " spec: {ports: [{port: 80}]}}]}");
        assertThat(problems(text))
                .hasSize(sentence == null ? 0 : 1)
                .allSatisfy(p -> assertThat(p.sentence()).contains(String.valueOf(sentence)));
    }

    @Test
    void refusesAnEdgeThatFitsSeveralPorts() {
        assertThat(only(Texts.shop().replace("{target: store, port: 6379}", "{target: store}"))
                        .sentence())
                .contains("fits more than one Service port of store; it must fit exactly one of {store=[6379, 9121]}");
        assertThat(only(Texts.shop().replace("port: 6379}\n    manifests", "port: 1}\n    manifests"))
                        .sentence())
                .contains("fits no Service port of store");
    }

    @Test
    void reportsAllProblemsInOrderOfLines() {
        String text = Texts.minimal()
                .replace("kind: Application", "kind: Application\nkind: Application")
                .replace("#component", "tier: &t mist")
                .replace("#spec", "qos: {weights: {energy: .nan, cost: -1}, algorithm: Magic}\n  colour: !x red");
        assertThat(problems(text))
                .extracting(Problem::code)
                .containsExactly(
                        ErrorCodes.YAML_DUPLICATE_KEY,
                        ErrorCodes.YAML_ALIAS,
                        ErrorCodes.NUMBER,
                        ErrorCodes.WEIGHTS,
                        ErrorCodes.VALUE,
                        ErrorCodes.YAML_TAG);
    }

    @Test
    void namesWhatIsWrongWithAnOperatorAndItsLimitAtOnce() {
        assertThat(problems(spec("qos: {constraints: [{metric: power.node, op: <=, value: 3}]}")))
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.VALUE, ErrorCodes.UNIT);
    }

    @Test
    void refusesBombsAndWhatIsNoObject() {
        assertThat(only("[".repeat(5000)).code()).isEqualTo(ErrorCodes.TOO_DEEP);
        assertThat(only("just text").sentence())
                .isEqualTo("line 1, column 1: the document is \"just text\"; it must be an object. Write fields under"
                        + " it.");
        assertThat(problems("a: &a [1]\nb: [*a, *a]"))
                .extracting(Problem::code)
                .contains(ErrorCodes.YAML_ALIAS, ErrorCodes.MISSING);
    }

    @Test
    void refusesAWishAboveItsLargestSize() {
        String much =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: \"" + "é".repeat(523_900) + "\"}}";
        assertThat(only(manifest(much)).sentence())
                .contains("bytes long in its normal form; at most 1048576 are taken");
        String filled = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: \""
                + "${store.host}".repeat(20_000) + "\"}}";
        Problem problem = only(Texts.shop()
                .replaceFirst("    manifests:\n", "    manifests:\n    - " + Matcher.quoteReplacement(filled) + "\n"));
        assertThat(problem.sentence()).contains("spec.components.web could become a command of");
    }

    @Seeds(400)
    void answersEveryMutationWithAValueOrWithSentences(long seed) {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder(Texts.shop());
        for (int i = 0; i <= random.nextInt(4); i++) {
            Texts.mutate(text, random);
        }
        ReadResult<Application> read = ApplicationReader.read(Texts.bytes(text.toString()));
        if (read.isOk()) {
            assertThat(read.orElseThrow().wish(1).hash()).hasSize(64);
        } else {
            assertThat(read.problems()).allSatisfy(p -> {
                assertThat(p.code()).matches("[A-Z][A-Z_0-9]+");
                assertThat(p.sentence()).endsWith(".").doesNotContain("java.", "Exception", "null;");
            });
        }
    }

    private static String spec(String yaml) {
        return Texts.minimal().replace("#spec", yaml);
    }

    private static String manifest(String yaml) {
        return Texts.minimal().replace("#manifest", "- " + yaml);
    }

    private static List<Problem> problems(String text) {
        return ApplicationReader.read(Texts.bytes(text)).problems();
    }

    private static Problem only(String text) {
        List<Problem> problems = problems(text);
        assertThat(problems)
                .as(() -> problems.stream().map(Problem::sentence).toList().toString())
                .hasSize(1);
        return problems.get(0);
    }
}
