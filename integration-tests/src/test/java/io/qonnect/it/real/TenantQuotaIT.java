package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A tenant's quota, enforced by real API servers and controllers, with the rights of the agent's chart. */
@NeedsRealNodes
@Tag("slow")
class TenantQuotaIT {
    private static final String FIRST = "cloud-performance";
    private static final String SECOND = "fog-energy";
    private static final String SHOP = "shop";
    private static final ApiResource QUOTAS = new ApiResource("v1", "resourcequotas");
    private static final ApiResource LIMIT_RANGES = new ApiResource("v1", "limitranges");

    /** The number of leads. One of them runs in the cluster that is lost. */
    private static final int LEADS = 2;

    @Test
    void boundsPodsAndBlocksNeitherRollOutNorFailover() throws IOException {
        try (RealFederation real = RealFederation.start(LEADS)) {
            real.awaitClusters();
            ClusterApiClient first = real.federation().member(FIRST).view();
            ClusterApiClient second = real.federation().member(SECOND).view();
            real.run("set", "tenant", SHOP, "--clusters", FIRST + "," + SECOND);
            real.run(
                    "set",
                    "tenant",
                    "lab",
                    "--clusters",
                    FIRST,
                    "--enforce",
                    "true",
                    "--allow",
                    "runtimeClasses=heavy");
            first.create(
                    new ApiResource("node.k8s.io/v1", "runtimeclasses"),
                    null,
                    BusyboxApplication.parse(
                            "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: heavy}, handler: runc, overhead: {podFixed: {cpu: '30'}}}"));
            publishShop(real, "1.36");
            publish(
                    real,
                    "lab",
                    Stream.of("Deployment", "StatefulSet", "DaemonSet", "Job")
                            .map(kind ->
                                    component(kind.toLowerCase(Locale.ROOT), kind, "1.36", "runtimeClassName: heavy,"))
                            .toList());
            real.await(
                    "the shop runs",
                    () -> readyPods(first, "web").size() == 1
                            && readyPods(first, "worker").size() == 1);
            assertThat(first.list(QUOTAS, SHOP, null)).isEmpty();

            step("turning the enforcement on restarts nothing");
            List<String> before = uids(first);
            first.create(
                    QUOTAS,
                    SHOP,
                    BusyboxApplication.parse(
                            "{apiVersion: v1, kind: ResourceQuota, metadata: {name: admins}, spec: {hard: {pods: '50'}}}"));
            real.run("set", "tenant", SHOP, "--enforce", "true");
            real.await("the quota is in force", () -> hardPods(first).equals("4"));
            assertThat(first.get(LIMIT_RANGES, SHOP, QuotaPolicy.OBJECT_NAME)).isPresent();
            assertThat(uids(first)).isEqualTo(before);

            step("pods that no manifest shows are refused, and the status says why");
            scaleWorker(first, 9);
            real.await(
                    "the status names the quota",
                    () -> describe(real, SHOP).contains("Deployment shop/worker lacks a pod"));
            assertThat(pods(first, null)).hasSize(4);
            for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet", "Job")) {
                String missing = kind + " lab/" + kind.toLowerCase(Locale.ROOT) + " lacks a pod";
                real.await(missing, () -> describe(real, "lab").contains(missing));
            }
            assertThat(first.list(ApiResource.PODS, "lab", null)).isEmpty();
            assertThat(real.run("get", "apps")).contains("Deployment shop/worker lacks a pod");

            step("a roll-out succeeds although those pods have taken its room");
            publishShop(real, "1.37");
            real.await(
                    "the new image runs",
                    () -> pods(first, "web").size() == 1
                            && readyPods(first, "web").stream()
                                    .anyMatch(pod -> pod.at("/spec/containers/0/image")
                                            .asText()
                                            .endsWith("1.37")));
            real.await("the quota is lowered again", () -> hardPods(first).equals("4"));
            assertThat(second.list(ApiResource.PODS, SHOP, null))
                    .as("nothing has moved")
                    .isEmpty();
            real.await("pods that slipped in are gone", () -> pods(first, null).size() <= 4);
            assertThat(first.get(QUOTAS, SHOP, "admins")
                            .orElseThrow()
                            .at("/spec/hard")
                            .toString())
                    .isEqualTo("{\"pods\":\"50\"}");

            step("a failover succeeds");
            real.federation().killCluster(FIRST);
            real.await(
                    "the shop runs in the other cluster",
                    () -> readyPods(second, "web").size() == 1
                            && readyPods(second, "worker").size() == 1);
            real.await("the quota is in force there", () -> hardPods(second).equals("4"));
            scaleWorker(second, 5);
            real.await(
                    "the quota is full",
                    () -> pods(second, null).size() == 4 && describe(real, SHOP).contains("lacks a pod"));

            step("the quota goes with the rights to update it, and doctor says so");
            before = uids(second);
            second.delete(new ApiResource("rbac.authorization.k8s.io/v1", "clusterroles"), null, QuotaPolicy.ROLE);
            real.await(
                    "the objects are gone",
                    () -> second.list(QUOTAS, SHOP, null).isEmpty()
                            && second.list(LIMIT_RANGES, SHOP, null).isEmpty());
            real.await(
                    "doctor names the role",
                    () -> new Operator(real.federation().bootstrapServers())
                            .attempt("doctor")
                            .out()
                            .contains(QuotaPolicy.ROLE));
            real.run("delete", "tenant", SHOP);
            real.await(
                    "the refused pods start", () -> readyPods(second, "worker").size() == 5);
            assertThat(uids(second)).containsAll(before);
        }
    }

    private static void step(String what) {
        System.out.println("[quota] " + Instant.now() + " " + what);
    }

    /** Publishes two components of one pod. Others may scale the worker, which Intake cannot foresee. */
    private static void publishShop(RealFederation real, String webVersion) throws IOException {
        publish(
                real,
                SHOP,
                List.of(component("web", "Deployment", webVersion, ""), component("worker", "Deployment", "1.36", "")));
    }

    /** Returns a component whose container has no requests, so that it depends on the LimitRange. */
    private static String component(String name, String kind, String version, String podFields) {
        boolean job = kind.equals("Job");
        return """
            {name: %1$s, %7$s manifests: [{apiVersion: %2$s, kind: %3$s, metadata: {name: %1$s}, spec: {%4$s
             template: {metadata: {labels: {app: %1$s}}, spec: {%5$s terminationGracePeriodSeconds: 1,
              containers: [{name: main, image: "busybox:%6$s", command: [sleep, "9999"]}]}}}}]}""".formatted(
                        name,
                        job ? "batch/v1" : "apps/v1",
                        kind,
                        job ? "" : "selector: {matchLabels: {app: " + name + "}},",
                        podFields + (job ? " restartPolicy: Never," : ""),
                        version,
                        name.equals("worker")
                                ? "ignoreDifferences: [{kind: Deployment, jsonPointers: [/spec/replicas], onMove: Reset}],"
                                : "")
                .replace('\n', ' ');
    }

    private static void publish(RealFederation real, String name, List<String> components) throws IOException {
        Path file = Files.writeString(
                real.folder().resolve(name + ".yaml"), """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: %s}
            spec: {qos: {weights: {performance: 1}}, components: [%s]}
            """.formatted(name, String.join(", ", components)));
        real.run("publish", "-f", file.toString());
    }

    private static String describe(RealFederation real, String application) {
        return real.run("describe", "app", application).replaceAll("\\s+", " ") + "\n";
    }

    private static void scaleWorker(ClusterApiClient cluster, int replicas) {
        cluster.patch(
                ApiResource.DEPLOYMENTS,
                SHOP,
                "worker",
                BusyboxApplication.parse("{spec: {replicas: " + replicas + "}}"));
    }

    private static String hardPods(ClusterApiClient cluster) {
        return cluster.get(QUOTAS, SHOP, QuotaPolicy.OBJECT_NAME)
                .map(quota -> quota.at("/status/hard/pods").asText())
                .orElse("");
    }

    private static List<JsonNode> pods(ClusterApiClient cluster, @Nullable String app) {
        return cluster.list(ApiResource.PODS, SHOP, app == null ? null : "app=" + app);
    }

    private static List<JsonNode> readyPods(ClusterApiClient cluster, String app) {
        return pods(cluster, app).stream()
                .filter(pod -> pod.at("/status/containerStatuses/0/ready").asBoolean())
                .toList();
    }

    private static List<String> uids(ClusterApiClient cluster) {
        return pods(cluster, null).stream()
                .map(pod -> pod.at("/metadata/uid").asText())
                .toList();
    }
}
