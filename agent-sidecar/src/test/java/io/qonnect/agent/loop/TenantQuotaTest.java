package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.QuotaEnforcement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the ResourceQuota and the LimitRange that the agent keeps for a tenant. */
class TenantQuotaTest {
    private static final ComponentKey WORKER = ComponentKey.parse("shop/batch/worker");
    private static final ObjectNode QUOTA = Manifests.object("v1", "ResourceQuota", QuotaPolicy.OBJECT_NAME, "");
    private static final ObjectNode RANGE = Manifests.object("v1", "LimitRange", QuotaPolicy.OBJECT_NAME, "");
    private static final String REFUSED =
            "conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: 'exceeded quota: qonnect-tenant, requested: pods=1'}]";

    private final WatchedCluster cluster = new WatchedCluster();

    @BeforeEach
    void begin() {
        cluster.loop.quotas().begin();
    }

    private void enforce(int percent) {
        cluster.loop.quotas().onPolicy("shop", new QuotaPolicy("shop", percent, null, null, null));
        cluster.settle();
    }

    private void restart(@Nullable QuotaPolicy policy, Command... commands) {
        cluster.restart(observed -> cluster.loop.quotas().onPolicy("shop", policy), commands);
        cluster.loop.quotas().begin();
        cluster.pass(Duration.ofSeconds(10));
    }

    private static String requesting(String cpu) {
        return "containers: [{name: main, resources: {requests: {cpu: '" + cpu + "', memory: 64Mi}}}]";
    }

    private static ObjectNode deployment(String name, int replicas, String cpu) {
        ObjectNode deployment = Manifests.deployment(name, requesting(cpu));
        deployment.withObject("/spec").put("replicas", replicas);
        return deployment;
    }

    private static ObjectNode pod(String deployment, int number, String cpu) {
        ObjectNode pod = Manifests.pod(deployment + "-" + number, deployment + "-1", "1", requesting(cpu), "");
        if (deployment.equals("worker")) {
            pod.withObject("/metadata/labels").setAll(WatchedCluster.LABELS.labelsOf(WORKER));
        }
        return pod;
    }

    private void startPods(String deployment, int count, String cpu) {
        IntStream.range(0, count).forEach(number -> cluster.api.make(pod(deployment, number, cpu)));
        cluster.settle();
    }

    private String hard(String resource) {
        return cluster.live(QUOTA).at("/spec/hard").path(resource).asText();
    }

    private QuotaEnforcement reported() {
        return Objects.requireNonNull(cluster.report().quota());
    }

    @Test
    void makesNothingWithoutAPolicy() {
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        assertThat(cluster.has(QUOTA) || cluster.has(RANGE)).isFalse();
        assertThat(cluster.report().quota()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1, 25, 2", "1, 0, 2", "4, 25, 5", "5, 25, 7", "4, 100, 8", "0, 25, 0"})
    void admitsWhatIsPlacedAndRoom(int replicas, int percent, int pods) {
        enforce(percent);
        cluster.send(Manifests.run(1, deployment("web", replicas, "100m")));
        assertThat(hard("pods")).isEqualTo(Integer.toString(pods));
        assertThat(hard("requests.cpu")).isEqualTo(pods * 100 + "m");
        assertThat(reported()).isEqualTo(new QuotaEnforcement(null, 0, null));
    }

    @Test
    void writesDefaultsThenQuotaThenWorkloads() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        assertThat(cluster.api.writes)
                .containsSubsequence(
                        "apply LimitRange shop/qonnect-tenant",
                        "apply ResourceQuota shop/qonnect-tenant",
                        "apply Deployment shop/web");
    }

    @Test
    void countsAutoscalersNodesJobsAndClaims() {
        enforce(25);
        Stream.of("n1", "n2", "n3")
                .forEach(node -> cluster.loop.onNode(
                        new NodeView(node, true, true, Resources.ZERO, Map.of(), 0, List.of(), Map.of())));
        cluster.send(Manifests.run(
                1,
                Manifests.claim("disk"),
                deployment("web", 1, "100m"),
                Manifests.object(
                        "autoscaling/v2",
                        "HorizontalPodAutoscaler",
                        "web",
                        "spec: {maxReplicas: 8, scaleTargetRef: {kind: deployment, name: web}}"),
                deployment("logs", 1, "10m").put("kind", "DaemonSet"),
                Manifests.job("load", "parallelism: 2", requesting("1"))));
        assertThat(hard("pods")).isEqualTo(Integer.toString(10 + 4 + 3));
        assertThat(hard("requests.storage")).isEqualTo("1024Mi");

        cluster.loop.onNodeGone("n3");
        cluster.settle();
        assertThat(hard("pods")).isEqualTo(Integer.toString(10 + 3 + 3));
    }

    @Test
    void repeatsTheDefaultsOfAnOperatorsLimitRangeAndChangesNothingOfOthers() {
        cluster.api.make(Manifests.object(
                "v1", "LimitRange", "admins", "spec: {limits: [{type: Container, defaultRequest: {cpu: 200m}}]}"));
        cluster.api.make(Manifests.object("v1", "ResourceQuota", "admins", "spec: {hard: {pods: '1'}}"));
        enforce(25);
        cluster.send(Manifests.run(1, Manifests.deployment("web", "containers: [{name: a}, {name: b}]")));
        assertThat(cluster.live(RANGE).at("/spec/limits/0/defaultRequest"))
                .isEqualTo(Manifests.yaml("cpu: 200m, memory: 1Mi"));
        assertThat(hard("requests.cpu")).isEqualTo("800m");

        cluster.loop.quotas().onPolicy("shop", null);
        cluster.settle();
        assertThat(cluster.api.writes).noneMatch(write -> write.contains("admins"));
    }

    @Test
    void leavesAForeignQuotaOfItsNameAlone() {
        cluster.api.make(QUOTA);
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        assertThat(cluster.api.writes)
                .noneMatch(write -> write.contains("qonnect-tenant"))
                .contains("apply Deployment shop/web");
        assertThat(reported().problem()).contains("somebody else");
    }

    @Test
    void writesNothingIntoANamespaceThatIsNotAllowed() {
        cluster.api.namespaces.add("shop");
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        assertThat(cluster.api.objects).isEmpty();
    }

    @Test
    void runsComponentsWithoutTheRights() {
        cluster.api.unreadable.add("LimitRange");
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        assertThat(cluster.api.writes).contains("apply Deployment shop/web");
        assertThat(reported().problem()).contains(QuotaPolicy.ROLE);

        cluster.api.unreadable.clear();
        cluster.pass(Duration.ofMinutes(1));
        assertThat(reported().problem()).isNull();
    }

    @Test
    void turningOnAndOffTouchesNoWorkloadAndKeepsWhatRuns() {
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        startPods("web", 4, "100m");
        cluster.api.writes.clear();
        enforce(25);
        assertThat(hard("pods")).isEqualTo("5");
        assertThat(reported().keptPods()).isEqualTo(3);

        cluster.loop.quotas().onPolicy("shop", null);
        cluster.settle();
        assertThat(cluster.has(QUOTA) || cluster.has(RANGE)).isFalse();
        assertThat(cluster.report().quota()).isNull();
        assertThat(cluster.api.writes).allMatch(write -> write.endsWith("qonnect-tenant"));
    }

    @Test
    void keptPodsOutlastTheAgentAndLapseOnlyWhenUnused() {
        Command command = Manifests.run(1, deployment("web", 1, "100m"));
        cluster.send(command);
        startPods("web", 3, "100m");
        enforce(25);
        cluster.make(pod("web", 3, "100m"));
        restart(new QuotaPolicy("shop", 25, null, null, null), command);
        assertThat(hard("pods")).as("the pod in the room is not kept").isEqualTo("4");

        cluster.delete(pod("web", 1, "100m"), pod("web", 2, "100m"), pod("web", 3, "100m"));
        cluster.pass(Duration.ofMinutes(5));
        assertThat(hard("pods")).isEqualTo("4");
        cluster.pass(Duration.ofMinutes(20));
        assertThat(hard("pods")).isEqualTo("2");
    }

    @Test
    void waitsUntilAdmissionKnowsTheRaisedQuota() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        updateStatus();
        ObjectNode worker = deployment("worker", 1, "100m");
        cluster.loop.onCommand(Manifests.run(WORKER, 2, 2, worker));
        cluster.pass(Duration.ofMillis(500));
        assertThat(cluster.has(worker)).isFalse();

        updateStatus();
        cluster.pass(Duration.ofMillis(500));
        assertThat(cluster.has(worker)).isTrue();
    }

    private void updateStatus() {
        ObjectNode patch = Manifests.yaml("");
        patch.withObject("/status").set("hard", cluster.live(QUOTA).at("/spec/hard"));
        cluster.api.edit(ObjectRef.of(QUOTA), patch);
    }

    @Test
    void replacesAQuotaWhoseStatusStaysBehind() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        updateStatus();
        ObjectNode worker = deployment("worker", 1, "100m");
        cluster.send(Manifests.run(WORKER, 2, 2, worker));
        cluster.pass(Duration.ofSeconds(10));
        assertThat(cluster.has(worker)).isTrue();
        assertThat(cluster.live(QUOTA).has("status")).isFalse();

        cluster.pass(Duration.ofMinutes(2));
        assertThat(reported().problem()).contains("no status");
    }

    @Test
    void lowersOnlyAfterTheOldPodsAreGone() {
        enforce(25);
        ObjectNode web = deployment("web", 1, "2");
        cluster.send(Manifests.run(1, web));
        startPods("web", 1, "2");
        cluster.edit(web, "status: {replicas: 2, updatedReplicas: 1}");
        cluster.send(Manifests.run(2, deployment("web", 1, "100m")));
        assertThat(hard("requests.cpu"))
                .as("the old pod, and room for a new one")
                .isEqualTo("2350m");

        cluster.make(pod("web", 0, "100m"));
        cluster.becomeReady(web);
        assertThat(hard("requests.cpu")).isEqualTo("200m");
    }

    @Test
    void countsAComponentThatLeavesUntilItsPodsAreGone() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 4, "100m")));
        cluster.send(Manifests.run(WORKER, 2, 2, deployment("worker", 1, "100m")));
        startPods("web", 4, "100m");
        cluster.send(Manifests.moveAway(3));
        assertThat(hard("pods")).isEqualTo("6");

        cluster.delete(IntStream.range(0, 4)
                .mapToObj(number -> pod("web", number, "100m"))
                .toArray(JsonNode[]::new));
        assertThat(hard("pods")).isEqualTo("2");
        cluster.send(Manifests.delete(WORKER, 4));
        assertThat(cluster.has(QUOTA)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"200m, 400m", "30, 700m"})
    void admitsInjectedSidecarsUpToALimit(String podCpu, String hardCpu) {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        startPods("web", 1, podCpu);
        assertThat(hard("requests.cpu")).isEqualTo(hardCpu);
    }

    @Test
    void givesARefusedWorkloadItsShareButNeverOneThatIsAboveIt() {
        enforce(25);
        ObjectNode web = deployment("web", 1, "100m");
        ObjectNode worker = deployment("worker", 1, "100m");
        cluster.send(Manifests.run(1, web));
        cluster.send(Manifests.run(WORKER, 2, 2, worker));
        startPods("web", 1, "100m");
        startPods("worker", 3, "100m");
        cluster.edit(worker, "status: {" + REFUSED + "}");
        assertThat(hard("pods")).isEqualTo("4");
        assertThat(cluster.report(WORKER).reason()).isEqualTo(ComponentReport.TENANT_QUOTA);

        cluster.edit(web, "status: {" + REFUSED + "}");
        assertThat(hard("pods")).isEqualTo("5");
        assertThat(cluster.api.writes)
                .contains("patch Deployment shop/web")
                .doesNotContain("patch Deployment shop/worker");

        startPods("worker", 100, "100m");
        cluster.pass(Duration.ofSeconds(10));
        assertThat(hard("pods")).as("use counts up to twice the quota").isEqualTo("9");
        cluster.edit(web, "status: {conditions: []}");
        assertThat(hard("pods")).isEqualTo("4");
        assertThat(List.copyOf(cluster.api.objects.keySet()))
                .filteredOn(ref -> ref.kind().equals("Pod"))
                .extracting(ObjectRef::name)
                .as("the pods that slipped in are gone")
                .containsExactly("web-0", "worker-0", "worker-1", "worker-2");

        cluster.loop.quotas().onPolicy("shop", null);
        cluster.settle();
        assertThat(cluster.api.writes).contains("patch Deployment shop/worker");
    }

    /** A controller tries again whenever one of its pods changes, so a pod that is still starting would take the next raise too. */
    @ParameterizedTest
    @CsvSource({"worker, 1", "worker, 3", "unplaced, 1", "unplaced, 3"})
    void raisesAgainOnlyWhenThePodThatTookARaiseHasStarted(String taker, int raisesTaken) {
        enforce(25);
        ObjectNode web = deployment("web", 1, "100m");
        cluster.send(Manifests.run(1, web));
        cluster.send(Manifests.run(WORKER, 2, 2, deployment("worker", 1, "100m")));
        startPods("web", 1, "100m");
        startPods(taker, 3, "100m");
        cluster.edit(web, "status: {" + REFUSED + "}");
        cluster.pass(Duration.ofMinutes(10));

        for (int taken = 0; taken < raisesTaken; taken++) {
            cluster.edit(QUOTA, "status: {used: {pods: '" + (5 + taken) + "'}}");
            assertThat(hard("pods"))
                    .asInt()
                    .as("the pod is charged, and not seen yet")
                    .isEqualTo(5 + taken);
            cluster.api.make(pod(taker, 3 + taken, "100m"));
            cluster.pass(Duration.ofSeconds(5));
            assertThat(hard("pods")).asInt().isEqualTo(5 + taken);

            cluster.api.writes.clear();
            cluster.pass(Duration.ofSeconds(10));
            assertThat(hard("pods")).asInt().isEqualTo(6 + taken);
            assertThat(cluster.api.writes)
                    .containsSubsequence("apply ResourceQuota shop/qonnect-tenant", "patch Deployment shop/web");
        }
    }

    @Test
    void terminatingPodsDoNotKeepTheirReplacementsOut() {
        enforce(25);
        ObjectNode web = deployment("web", 1, "100m");
        cluster.send(Manifests.run(1, web));
        startPods("web", 2, "100m");
        Stream.of(0, 1).forEach(number -> cluster.api.holdDeleted(ObjectRef.of(pod("web", number, "100m"))));
        cluster.edit(web, "status: {" + REFUSED + "}");
        assertThat(hard("pods")).isEqualTo("4");
    }

    @Test
    void runsOfACronJobAndPodsOfAnIntegrationCountAsPlaced() {
        ObjectNode nightly = Manifests.object(
                "batch/v1",
                "CronJob",
                "nightly",
                "spec: {schedule: '0 3 * * *', concurrencyPolicy: Forbid, jobTemplate: {spec: {template: {spec: {"
                        + requesting("100m") + "}}}}}");
        cluster.send(
                Manifests.run(1, nightly, Manifests.object("camel.apache.org/v1", "Integration", "route", "spec: {}")));
        cluster.make(Manifests.pod("nightly-29000000-a", "nightly-29000000", "", requesting("100m"), ""));
        cluster.make(Manifests.object(
                "v1",
                "Pod",
                "route-1-a",
                "metadata: {labels: {camel.apache.org/integration: route}}, spec: {" + requesting("100m") + "}"));
        enforce(25);
        assertThat(hard("pods")).isEqualTo("4");
        assertThat(reported().keptPods()).isZero();
    }

    @Test
    void renamedWorkloadStartsBesideTheOldOne() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 4, "100m")));
        startPods("web", 4, "100m");
        cluster.send(Manifests.run(2, deployment("front", 4, "100m")));
        assertThat(hard("pods")).isEqualTo("9");
    }

    @Test
    void dropsAQuotaThatCannotBeRaised() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        cluster.api.refuseObject(
                ObjectRef.of(QUOTA), new ApiFailure(500, "InternalError", "a webhook does not answer"));
        ObjectNode worker = deployment("worker", 1, "100m");
        cluster.send(Manifests.run(WORKER, 2, 2, worker));
        cluster.pass(Duration.ofSeconds(4));
        assertThat(cluster.has(worker)).isTrue();
        assertThat(cluster.has(QUOTA)).isFalse();
        assertThat(reported().problem()).contains("a webhook does not answer");
    }

    @Test
    void deletesNoPodForALowerRoom() {
        enforce(100);
        cluster.send(Manifests.run(1, deployment("web", 4, "100m")));
        startPods("web", 8, "100m");
        enforce(0);
        cluster.send(Manifests.run(WORKER, 2, 2, deployment("worker", 1, "100m")));
        assertThat(hard("pods")).isEqualTo("7");
        assertThat(cluster.api.writes).noneMatch(write -> write.startsWith("delete"));
    }

    @Test
    void retainedClaimsTakeNothingFromPlacedOnes() {
        enforce(25);
        ObjectNode db = Manifests.statefulSet("db", requesting("100m"));
        ((ObjectNode) db.at("/spec/volumeClaimTemplates/0"))
                .set("spec", Manifests.claim("data").path("spec"));
        cluster.send(Manifests.run(1, db));
        cluster.make(Manifests.boundClaim("data-db-0"));
        cluster.make(Manifests.boundClaim("not-placed"));
        cluster.pass(Duration.ofMinutes(1));
        assertThat(hard("persistentvolumeclaims")).isEqualTo("1");

        cluster.delete(Manifests.boundClaim("not-placed"));
        cluster.send(Manifests.run(WORKER, 2, 2, Manifests.claim("disk")));
        cluster.send(Manifests.moveAway(3));
        assertThat(hard("persistentvolumeclaims")).isEqualTo("2");
        assertThat(hard("requests.storage")).isEqualTo("2048Mi");
    }

    @Test
    void putsBackWhatOthersChangeOrDelete() {
        enforce(25);
        cluster.send(Manifests.run(1, deployment("web", 1, "100m")));
        cluster.edit(QUOTA, "spec: {hard: {pods: '99'}}");
        cluster.delete(RANGE);
        cluster.pass(Duration.ofMinutes(1));
        assertThat(hard("pods")).isEqualTo("2");
        assertThat(cluster.has(RANGE)).isTrue();

        cluster.api.writes.clear();
        cluster.pass(Duration.ofMinutes(5));
        assertThat(cluster.api.writes).isEmpty();
    }

    @Test
    void removesAQuotaWhosePolicyEndedWhileNoAgentRan() {
        enforce(25);
        Command command = Manifests.run(1, deployment("web", 1, "100m"));
        cluster.send(command);
        restart(null, command);
        assertThat(cluster.has(QUOTA) || cluster.has(RANGE)).isFalse();
    }
}
