package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.boundClaim;
import static io.qonnect.agent.loop.Manifests.claim;
import static io.qonnect.agent.loop.Manifests.configMap;
import static io.qonnect.agent.loop.Manifests.delete;
import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.job;
import static io.qonnect.agent.loop.Manifests.mounting;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.pod;
import static io.qonnect.agent.loop.Manifests.reading;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.service;
import static io.qonnect.agent.loop.Manifests.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectNote;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an object which a version dropped stays for as long as it is needed, and no longer. */
class DroppedObjectsTest {
    private static final Duration LONG = Duration.ofHours(3);
    private static final String ADDRESS = "status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}";
    private static final ObjectNode OLD = configMap("old", "a: b");
    private static final ObjectNode NEW = configMap("new", "a: c");
    private static final ObjectNode WEB_1 = deployment("web", reading("old"));
    private static final ObjectNode WEB_2 = deployment("web", reading("new"));

    private final WatchedCluster cluster = new WatchedCluster();

    @Test
    void keepsSettingsAcrossStuckVersionsAndARestart() {
        cluster.send(run(1, OLD, WEB_1));
        cluster.send(run(2, NEW, WEB_2));
        cluster.pass(LONG);
        Command third = run(3, configMap("newest", "a: d"), deployment("web", reading("newest")));
        cluster.send(third);
        cluster.restart(third);
        cluster.pass(LONG);
        assertThat(cluster.has(OLD)).isTrue();
        assertThat(cluster.noted(ObjectNote.Kind.StillInUse)).containsExactly("ConfigMap/new", "ConfigMap/old");

        cluster.becomeReady(WEB_2);

        assertThat(cluster.has(OLD)).isFalse();
        assertThat(cluster.report().notes()).isEmpty();
        assertThat(cluster.actions()).containsExactly("Deleted ConfigMap/new", "Deleted ConfigMap/old");
    }

    @Test
    void keepsSettingsAfterAvailableUntilTheirLastPodHasEnded() {
        ObjectNode pod = pod("report-1-a", "report-1", "", reading("old"), "phase: Running");
        upgradeWith(pod);
        assertThat(cluster.report().notes())
                .singleElement()
                .extracting(ObjectNote::message)
                .asString()
                .contains("Pod/report-1-a");

        cluster.delete(pod);

        assertThat(cluster.has(OLD)).isFalse();
    }

    @Test
    void keepsSettingsThatAnOldReplicaSetWouldStartAPodWith() {
        ObjectNode set = object(
                "apps/v1", "ReplicaSet", "web-1", "spec: {replicas: 1, template: {spec: {" + reading("old") + "}}}");
        upgradeWith(set);

        cluster.edit(set, "spec: {replicas: 0}");
        cluster.pass(Duration.ofMinutes(6));

        assertThat(cluster.has(OLD)).isFalse();
    }

    @Test
    void keepsSettingsOfAJobBetweenTwoPods() {
        ObjectNode job = job("report-1", "completions: 2", reading("old"));
        upgradeWith(job);

        cluster.complete(job);
        cluster.pass(Duration.ofMinutes(6));

        assertThat(cluster.has(OLD)).isFalse();
    }

    private void upgradeWith(ObjectNode user) {
        cluster.send(run(1, OLD, WEB_1));
        cluster.make(user);
        cluster.send(run(2, NEW, WEB_2));
        cluster.becomeReady(WEB_2);
        cluster.pass(LONG);
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Available);
        assertThat(cluster.has(OLD)).isTrue();
    }

    @Test
    void keepsSettingsOfTheOlderRevisionOfAStatefulSet() {
        ObjectNode set = statefulSet("db", reading("new"));
        cluster.send(run(1, OLD, statefulSet("db", reading("old"))));
        cluster.send(run(2, NEW, set));
        cluster.edit(set, "status: {currentRevision: db-1, updateRevision: db-2}");
        cluster.becomeReady(set);
        cluster.pass(LONG);
        assertThat(cluster.has(OLD)).isTrue();

        cluster.edit(set, "status: {currentRevision: db-2}");
        cluster.pass(Duration.ofMinutes(6));

        assertThat(cluster.has(OLD)).isFalse();
    }

    @Test
    void keepsADroppedClaimOnlyWhileAPodMountsIt() {
        ObjectNode pod = pod("web-1-a", "web-1", "1", mounting("used"), "phase: Running");
        cluster.send(run(1, boundClaim("used"), boundClaim("unused"), deployment("web", mounting("used"))));
        cluster.make(pod);

        cluster.send(run(2, deployment("web", "")));
        assertThat(cluster.has(claim("used"))).isTrue();
        assertThat(cluster.has(claim("unused"))).isFalse();

        cluster.delete(pod);
        assertThat(cluster.has(claim("used"))).isFalse();
    }

    @Test
    void keepsARenamedIngressWithAllBehindItUntilTheNewOneHasAnAddress() {
        List<ObjectNode> old =
                List.of(OLD, deployment("old", reading("old")), service("old", "ClusterIP", "old"), ingress("old"));
        cluster.send(run(1, old.toArray(JsonNode[]::new)));
        cluster.edit(ingress("old"), ADDRESS);
        cluster.send(run(2, deployment("new", ""), service("new", "ClusterIP", "new"), ingress("new")));
        cluster.becomeReady(deployment("new", ""));
        cluster.pass(LONG);
        assertThat(old).allMatch(cluster::has);

        cluster.edit(ingress("new"), ADDRESS);

        assertThat(old).noneMatch(cluster::has);
    }

    @Test
    void keepsARenamedLoadBalancerButNotTheOldPodsThatItDoesNotNeed() {
        ObjectNode renamed = deployment("web", "");
        renamed.withObject("/metadata").put("name", "web-next");
        ObjectNode balancer = service("old", "LoadBalancer", "web");
        cluster.send(run(1, deployment("web", ""), balancer));
        cluster.edit(balancer, ADDRESS);

        cluster.send(run(2, renamed, service("new", "LoadBalancer", "web")));
        cluster.becomeReady(renamed);

        assertThat(cluster.noted(ObjectNote.Kind.StillInUse)).containsExactly("Service/old");
    }

    @Test
    void closesARemovedEntryAlthoughAnUnrelatedOneHasNoAddress() {
        ObjectNode pending = service("pending", "LoadBalancer", "web");
        cluster.send(run(1, pending, ingress("admin")));
        cluster.edit(ingress("admin"), ADDRESS);

        cluster.send(run(2, pending));

        assertThat(cluster.has(ingress("admin"))).isFalse();
    }

    @Test
    void removesPoliciesAndWorkloadsWithClaimsAtOnce() {
        cluster.send(run(1, statefulSet("old", ""), object("networking.k8s.io/v1", "NetworkPolicy", "old", "")));

        cluster.send(run(2, statefulSet("new", "")));

        assertThat(cluster.actions()).containsExactly("Deleted NetworkPolicy/old", "Deleted StatefulSet/old");
    }

    @Test
    void leavesAnObjectRunningThatTheNewVersionSkips() {
        cluster.send(run(1, boundClaim("data"), OLD));

        cluster.send(run(2, OLD).withSkipped(List.of("PersistentVolumeClaim/data")));
        cluster.send(delete(WEB, 3));

        assertThat(cluster.live(claim("data")).at("/metadata/labels")).isEmpty();
    }

    @Test
    void reportsReplacementsAndTheDeletionsOfAStopInTheLastReport() {
        cluster.send(run(1, OLD, job("once", "", "image: a")));
        cluster.send(run(2, OLD, job("once", "", "image: b")));

        cluster.send(moveAway(3));

        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(cluster.actions()).containsExactly("Deleted Job/once", "Deleted ConfigMap/old", "Deleted Job/once");
    }

    @Test
    void limitsTheActionsOfAReport() {
        cluster.send(run(
                1, IntStream.range(0, 130).mapToObj(i -> configMap("c" + i, "")).toArray(JsonNode[]::new)));

        cluster.send(moveAway(2));

        assertThat(cluster.actions()).hasSize(100);
    }

    private static ObjectNode ingress(String name) {
        return object(
                "networking.k8s.io/v1", "Ingress", name, "spec: {defaultBackend: {service: {name: " + name + "}}}");
    }

    @ParameterizedTest
    @CsvSource({
        "networking.k8s.io/v1, NetworkPolicy, podSelector: {matchLabels: {app: old}}",
        "security.istio.io/v1, AuthorizationPolicy, selector: {matchLabels: {app: old}}",
        "networking.istio.io/v1, Sidecar, workloadSelector: {labels: {app: old}}"
    })
    void keepsThePolicyOfADroppedWorkloadUntilItsPodsHaveEnded(String version, String kind, String spec) {
        ObjectNode policy = object(version, kind, "guard", "spec: {" + spec + "}");
        ObjectNode old = deployment("old", "");
        cluster.send(run(1, policy, old));
        cluster.make(podOf("old"));

        cluster.send(run(2, WEB_1));
        cluster.pass(LONG);
        cluster.becomeReady(WEB_1);
        cluster.pass(LONG);
        assertThat(cluster.has(old)).isFalse();
        assertThat(cluster.has(policy)).isTrue();

        cluster.delete(podOf("old"));
        assertThat(cluster.has(policy)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "app: web", "pod-template-hash: abc"})
    void removesAPolicyAtOnceIfItSelectsPodsThatStay(String labels) {
        ObjectNode policy = object(
                "security.istio.io/v1",
                "AuthorizationPolicy",
                "guard",
                "spec: {selector: {matchLabels: {" + labels + "}}}");
        cluster.send(run(1, policy, deployment("old", ""), WEB_1));
        cluster.make(podOf("old"));
        cluster.make(podOf("web"));

        cluster.send(run(2, WEB_1));

        assertThat(cluster.has(policy)).isFalse();
    }

    private static ObjectNode podOf(String deployment) {
        ObjectNode pod = pod(deployment + "-abc-1", deployment + "-abc", "", "hostname: any", "phase: Running");
        pod.withObject("/metadata/labels").put("app", deployment).put("pod-template-hash", "abc");
        pod.withObject("/metadata/ownerReferences/0")
                .put("apiVersion", "apps/v1")
                .put("kind", "ReplicaSet");
        return pod;
    }
}
