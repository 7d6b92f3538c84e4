package io.qonnect.it.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.it.agent.LeastRights;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Contract of updates by the agent: the result depends only on the newest spec, not on what was applied before. */
abstract class UpdateCases extends ApiServerContractTest {
    private static int applications;

    private AppKey application = AppKey.parse("updated");
    private boolean adopts;
    private KubeMemberClusterApi agent;
    private ComponentReconciler reconciler;

    @BeforeEach
    void anAgent() throws IOException, ApiFailure {
        application = AppKey.parse("updated-" + ++applications);
        agent = new KubeMemberClusterApi(
                KubeClients.of(cluster().agentKubeconfig()).calls());
        agent.inventories();
        reconciler = TestReconcilers.reconciler(agent, new OwnershipLabeler("qonnect"));
    }

    /**
     * Applies two specs in turn, and checks that the defaults which the server added for the first spec do not affect
     * the second.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'livenessProbe':{'httpGet':{'path':'/','port':80}} | 'livenessProbe':{'exec':{'command':['a']}} | livenessProbe/httpGet |
        'env':[{'name':'A','valueFrom':{'fieldRef':{'fieldPath':'metadata.name'}}}] | 'env':[{'name':'A','value':'b'}] | env/0/valueFrom |
        'image':'web:1' | 'image':'web:latest' | imagePullPolicy | Always
        """)
    void containerMatchesNewestSpec(String first, String second, String field, String expected) {
        run(1, container(first));
        CommandOutcome outcome = run(2, container(second));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(deployed().at("/spec/template/spec/containers/0/" + field).asText())
                .isEqualTo(expected == null ? "" : expected);
    }

    private static ObjectNode container(String fields) {
        ObjectNode web = workload("Deployment", "web", 0, "web:1");
        ((ObjectNode) web.at("/spec/template/spec/containers/0")).setAll(json("{" + fields + "}"));
        return web;
    }

    @Test
    void replacesDefaultVolumeSource() {
        run(1, volume("{'name':'v'}"));
        CommandOutcome outcome = run(2, volume("{'name':'v','configMap':{'name':'c'}}"));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(deployed().at("/spec/template/spec/volumes/0").has("emptyDir"))
                .isFalse();
    }

    private static ObjectNode volume(String volume) {
        ObjectNode web = workload("Deployment", "web", 0, "web:1");
        web.withObject("/spec/template/spec").putArray("volumes").add(json(volume));
        return web;
    }

    @Test
    void appliesLaterEgressRules() {
        String policy = "{'apiVersion':'networking.k8s.io/v1','kind':'NetworkPolicy','metadata':{'name':'n'},'spec':"
                + "{'podSelector':{},%s'ingress':[{}]}}";
        run(1, json(policy.formatted("")));
        run(2, json(policy.formatted("'egress':[{}],")));

        assertThat(object("/apis/networking.k8s.io/v1", "networkpolicies/n").at("/spec/policyTypes"))
                .hasSize(2);
        run(3, json(policy.formatted("")));
        assertThat(object("/apis/networking.k8s.io/v1", "networkpolicies/n").at("/spec/policyTypes"))
                .hasSize(1);
    }

    @Test
    void switchesServiceToHeadlessAndBack() {
        run(1, service("", 80));
        assertThat(run(2, service("'clusterIP':'None',", 80)).phase()).isEqualTo(Phase.Applied);
        assertThat(service().at("/spec/clusterIP").asText()).isEqualTo("None");

        assertThat(run(3, service("", 80)).phase()).isEqualTo(Phase.Applied);
        assertThat(service().at("/spec/clusterIP").asText()).startsWith("10.");
    }

    private static ObjectNode service(String more, int port) {
        return json("{'apiVersion':'v1','kind':'Service','metadata':{'name':'web'},'spec':{" + more
                + "'selector':{'app':'web'},'ports':[{'name':'http','port':" + port + "}]}}");
    }

    private JsonNode service() {
        return object("/api/v1", "services/web");
    }

    /**
     * Checks that the agent restores a Service port whose number somebody else has changed. Kubernetes merges ports by
     * number and protocol, so it treats the changed port as a separate list item.
     */
    @Test
    void restoresRenumberedPort() {
        run(1, service("", 80));
        renumber();
        CommandOutcome again = run(1, service("", 80));
        assertThat(again.found())
                .singleElement()
                .asString()
                .startsWith("Service " + appNamespace() + "/web had been changed");
        assertThat(service().at("/spec/ports")).hasSize(1);
        assertThat(service().at("/spec/ports/0/port").asInt()).isEqualTo(80);

        renumber();
        assertThat(run(2, service("", 443)).phase()).isEqualTo(Phase.Applied);
        assertThat(service().at("/spec/ports")).hasSize(1);
        assertThat(service().at("/spec/ports/0/port").asInt()).isEqualTo(443);
    }

    private void renumber() {
        Answer changed = api().merge(
                        path("/api/v1", "services/web") + "?fieldManager=kubectl-edit",
                        json("{'spec':{'ports':[{'name':'http','port':8080,'targetPort':80}]}}"));
        assertThat(changed.status()).as(changed.toString()).isEqualTo(200);
    }

    @Test
    void recreatesImmutableConfigMap() {
        run(1, immutable("red"));
        assertThat(run(2, immutable("blue")).phase()).isEqualTo(Phase.Applied);

        assertThat(object("/api/v1", "configmaps/c").at("/data/colour").asText())
                .isEqualTo("blue");
    }

    private static ObjectNode immutable(String colour) {
        return configMap("c", "{'colour':'" + colour + "'}").put("immutable", true);
    }

    @Test
    void keepsOldPodsWhileRecreatingDeployment() {
        run(1, workload("Deployment", "web", 2, "web:1"));
        eventually("both are ready", () -> ready("web:1") == 2);
        ObjectNode next = workload("Deployment", "web", 2, "web:2");
        next.withObject("/spec/selector/matchLabels").put("tier", "front");
        next.withObject("/spec/template/metadata/labels").put("tier", "front");

        CommandOutcome outcome = run(2, false, failing(next));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        eventually("the new ones are made", () -> count("web:2") == 2);
        assertThat(ready("web:1")).isEqualTo(2);

        next.withObject("/spec/template/metadata").remove("annotations");
        run(3, false, next);
        eventually("the new ones are ready", () -> ready("web:2") == 2);
        assertThat(ready("web:1")).isEqualTo(2);
        run(3, true, next);
        eventually("the old ones are gone", () -> count("web:1") == 0);
    }

    @Test
    void recreatedStatefulSetAdoptsItsPods() {
        run(1, workload("StatefulSet", "db", 2, "db:1"));
        eventually("both are ready", () -> ready("db:1") == 2);
        ObjectNode next = workload("StatefulSet", "db", 2, "db:2");
        next.withObject("/spec").put("serviceName", "other");

        CommandOutcome outcome = run(2, next);

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        eventually("both are renewed", () -> ready("db:2") == 2 && count("db:1") == 0);
    }

    @Test
    void changesNothingWhenOneObjectIsInvalid() {
        run(1, workload("Deployment", "web", 0, "web:1"), workload("Deployment", "api", 0, "api:1"));
        ObjectNode wrong = workload("Deployment", "api", 0, "api:2");
        ((ObjectNode) wrong.at("/spec/template/spec/containers/0")).remove("image");

        CommandOutcome outcome = run(2, workload("Deployment", "web", 0, "web:2"), wrong);

        assertThat(outcome.phase()).isEqualTo(Phase.Refused);
        assertThat(outcome.message()).endsWith("nothing was changed, and the previous version keeps running");
        assertThat(deployed().at("/spec/template/spec/containers/0/image").asText())
                .isEqualTo("web:1");
        assertThat(run(3, workload("Deployment", "web", 0, "web:3"), workload("Deployment", "api", 0, "api:3"))
                        .phase())
                .isEqualTo(Phase.Applied);
    }

    @Test
    void keepsReplicasWhenAutoscalerIsAdded() {
        run(1, workload("Deployment", "web", 4, "web:1"));
        ObjectNode next = workload("Deployment", "web", 4, "web:2");
        next.withObject("/spec").remove("replicas");

        run(
                2,
                next,
                json("{'apiVersion':'autoscaling/v2','kind':'HorizontalPodAutoscaler','metadata':{'name':'web'},'spec':"
                        + "{'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'web'},"
                        + "'minReplicas':2,'maxReplicas':6}}"));

        assertThat(deployed().at("/spec/replicas").asInt()).isEqualTo(4);
    }

    /**
     * Checks that an application's Role can grant only rights that the agent has itself, as the API server enforces.
     * Also, a RoleBinding can be applied only if its Role exists.
     */
    @Test
    void grantsOnlyRightsOfAgent(@TempDir Path folder) throws IOException, ApiFailure {
        Path kubeconfig = folder.resolve("least");
        Files.writeString(
                kubeconfig, LeastRights.only(cluster().view(), cluster().agentKubeconfig()));
        agent = new KubeMemberClusterApi(KubeClients.of(kubeconfig).calls());
        reconciler = TestReconcilers.reconciler(agent, new OwnershipLabeler("qonnect"));
        ObjectNode robot = json("{'apiVersion':'v1','kind':'ServiceAccount','metadata':{'name':'robot'}}");
        ObjectNode web = workload("Deployment", "web", 0, "web:1");
        run(1, robot, web);

        CommandOutcome elects = run(
                2,
                robot,
                role("'apiGroups':['coordination.k8s.io'],'resources':['leases'],'verbs':['get','create','update']"),
                binding("Role", "robot"),
                web);
        assertThat(elects.phase()).as(elects.message()).isEqualTo(Phase.Applied);

        CommandOutcome enters =
                run(3, robot, role("'apiGroups':[''],'resources':['pods/exec'],'verbs':['create']"), web);
        assertThat(enters.phase()).isEqualTo(Phase.Denied);
        assertThat(enters.message())
                .startsWith(
                        "roles.rbac.authorization.k8s.io \"robot\" gives rights that the cluster's agent does not have")
                .contains("pods/exec");

        CommandOutcome views = run(4, robot, binding("ClusterRole", "view"), web);
        assertThat(views.phase()).isEqualTo(Phase.Denied);
        cluster()
                .view()
                .create(
                        new ApiResource("rbac.authorization.k8s.io/v1", "clusterrolebindings"),
                        null,
                        json(
                                "{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'ClusterRoleBinding','metadata':{'name':"
                                        + "'qonnect-agent-view'},'roleRef':{'kind':'ClusterRole','name':'view'},'subjects':[{'kind':"
                                        + "'ServiceAccount','name':'qonnect-agent','namespace':'qonnect-system'}]}"));
        eventually(
                "the agent has them",
                () -> run(4, robot, binding("ClusterRole", "view"), web).phase() == Phase.Applied);
    }

    private static ObjectNode role(String rule) {
        return json("{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'Role','metadata':{'name':'robot'},'rules':[{"
                + rule + "}]}");
    }

    private static ObjectNode binding(String kind, String role) {
        return json("{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'RoleBinding','metadata':{'name':'robot'},"
                + "'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'" + kind + "','name':'" + role
                + "'},'subjects':[{'kind':'ServiceAccount','name':'robot'}]}");
    }

    @Test
    void adoptsRunningWorkloadWithItsPods() {
        api().post(
                        "/api/v1/namespaces",
                        json("{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'" + appNamespace()
                                + "','labels':{'qonnect.io/applications':'allowed'}}}"));
        ObjectNode web = container("'image':'web:1','env':[{'name':'A','value':'1'},{'name':'B','value':'2'}]");
        web.withObject("/spec").put("replicas", 2);
        Answer response = api().post(path("/apis/apps/v1", "deployments") + "?fieldManager=kubectl-create", web);
        assertThat(response.status()).as(response.toString()).isEqualTo(201);
        eventually("both are ready", () -> ready("web:1") == 2);
        JsonNode before = deployed();
        assertThat(run(1, web).message()).contains("publish the application with --adopt");

        adopts = true;
        CommandOutcome outcome = run(2, web);
        adopts = false;

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(deployed().at("/metadata/labels").has(OwnershipLabeler.SYSTEM))
                .isTrue();
        assertThat(deployed().path("spec")).isEqualTo(before.path("spec"));
        assertThat(run(3, web).phase()).isEqualTo(Phase.Applied);
        assertThat(deployed().path("spec")).isEqualTo(before.path("spec"));

        ObjectNode next = container("'image':'web:2','env':[{'name':'A','value':'1'}]");
        assertThat(run(4, next).phase()).isEqualTo(Phase.Applied);
        assertThat(deployed().at("/spec/template/spec/containers/0/env")).hasSize(1);
        assertThat(deployed().at("/spec/template/metadata/labels").has(OwnershipLabeler.SYSTEM))
                .isTrue();
    }

    private String appNamespace() {
        return application.namespace();
    }

    private String path(String group, String what) {
        return group + "/namespaces/" + appNamespace() + "/" + what;
    }

    private JsonNode object(String group, String what) {
        Answer answer = api().get(path(group, what));
        assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
        return answer.json();
    }

    private JsonNode deployed() {
        return object("/apis/apps/v1", "deployments/web");
    }

    private long count(String image) {
        return images(image).size();
    }

    private long ready(String image) {
        return images(image).stream()
                .filter(pod -> pod.path("metadata").path("deletionTimestamp").isMissingNode()
                        && condition(pod, "Ready", "status").equals("True"))
                .count();
    }

    private List<JsonNode> images(String image) {
        List<JsonNode> pods = new ArrayList<>();
        for (JsonNode pod : object("/api/v1", "pods").path("items")) {
            if (pod.at("/spec/containers/0/image").asText().equals(image)) {
                pods.add(pod);
            }
        }
        return pods;
    }

    private CommandOutcome run(long seq, ObjectNode... objects) {
        return run(seq, true, objects);
    }

    /** Reconciles a command until it reaches a final phase, as the agent does. */
    private CommandOutcome run(long seq, boolean alone, ObjectNode... objects) {
        List<JsonNode> manifests = new ArrayList<>();
        for (ObjectNode object : objects) {
            ObjectNode here = object.deepCopy();
            here.withObject("/metadata").put("namespace", appNamespace());
            manifests.add(here);
        }
        Command command = Command.builder(application.component("web"), new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(List.copyOf(manifests))
                .adopt(adopts)
                .build();
        AtomicReference<CommandOutcome> last = new AtomicReference<>();
        await("the command comes to an end")
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    CommandOutcome outcome =
                            reconciler.reconcile(command, agent.inventory(application), ReconcileContext.alone(alone));
                    last.set(outcome);
                    return outcome.phase() != Phase.Waiting && outcome.phase() != Phase.Retry;
                });
        return Objects.requireNonNull(last.get());
    }
}
