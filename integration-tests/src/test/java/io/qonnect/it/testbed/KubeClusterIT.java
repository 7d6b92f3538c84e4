package io.qonnect.it.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.kubernetes.RecordedChange;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
@Tag("slow")
class KubeClusterIT {
    private static final NodeSpec NODE = new NodeSpec("worker", "6", "7160844288", "4114046976", Map.of("zone", "a"));

    @TempDir
    private static Path folder;

    private static Etcd etcd;
    private static KubeCluster cluster;

    @BeforeAll
    static void start() {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        etcd = Etcd.start("etcd", tools.etcd(), folder.resolve("etcd"), Etcd.Options.TEST);
        cluster = KubeCluster.start(
                "one", 0, NODE, etcd.endpoint(), tools, folder.resolve("one"), KubeOptions.TEST.withAudit());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    @AfterEach
    void deleteAll() {
        ClusterApiClient view = cluster.view();
        view.list(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, null)
                .forEach(deployment -> view.delete(
                        ApiResource.DEPLOYMENTS,
                        Workload.NAMESPACE,
                        deployment.at("/metadata/name").asText()));
        await().atMost(Duration.ofSeconds(20))
                .until(() ->
                        view.list(ApiResource.PODS, Workload.NAMESPACE, null).isEmpty());
    }

    @Test
    void deploymentIsAvailableAfterPodDelay() {
        ClusterApiClient view = cluster.view();
        try (var watch = view.watch(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, "app=web")) {
            long created = System.nanoTime();
            view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("web", 3, "", "red"));
            await().atMost(Duration.ofSeconds(30)).until(() -> Workload.available(view, "web") == 3);

            await().until(() -> watch.history().stream().anyMatch(DeploymentAvailability::isAvailable));
            RecordedChange first = watch.history().stream()
                    .filter(DeploymentAvailability::isAvailable)
                    .findFirst()
                    .orElseThrow();
            assertThat(Duration.ofNanos(first.nanos() - created)).isGreaterThan(PodBehaviour.DEFAULT.startMin());
        }
    }

    @Test
    void neverMakesAFailingDeploymentAvailable() {
        ClusterApiClient view = cluster.view();
        view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("broken", 1, "true", "red"));
        await().atMost(Duration.ofSeconds(30)).until(() -> Workload.crashes(view, "broken"));
        assertThat(Workload.available(view, "broken")).isZero();
    }

    @Test
    void failsOnlyWithAnnotatedEnvironment() {
        ClusterApiClient view = cluster.view();
        view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("a", 1, "COLOR=red", "red"));
        view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("b", 1, "COLOR=red", "blue"));
        view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("c", 1, "COLOR!=red", "red"));
        view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("d", 1, "COLOR!=red", "blue"));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> Workload.crashes(view, "a")
                        && Workload.available(view, "b") == 1
                        && Workload.available(view, "c") == 1
                        && Workload.crashes(view, "d"));
    }

    @Test
    void keepsItsObjectsOverAKillOfEverything() {
        ClusterApiClient view = cluster.view();
        view.create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("kept", 1, "", "red"));
        await().atMost(Duration.ofSeconds(30)).until(() -> Workload.available(view, "kept") == 1);
        try (var watch = view.watch(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, "app=kept")) {
            cluster.kill();
            assertThat(cluster.processes()).noneMatch(ChildProcess::alive);
            assertThatThrownBy(() -> view.list(ApiResource.DEPLOYMENTS, null, null))
                    .isInstanceOf(TestbedException.class)
                    .hasMessageContaining("does not answer");
            cluster.restart();

            assertThat(cluster.alive()).isTrue();
            assertThat(Workload.available(view, "kept")).isEqualTo(1);
            view.delete(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, "kept");
            await().atMost(Duration.ofSeconds(10))
                    .until(() -> watch.history().stream().anyMatch(RecordedChange::isDeletion));
        }
    }

    @Test
    void changesTheNodeWhileItRuns() {
        cluster.setNode(NODE.withCpu("10").withLabel("price", "0.5"));
        JsonNode node = cluster.view().get(ApiResource.NODES, null, "worker").orElseThrow();
        assertThat(node.at("/status/allocatable/cpu").asText()).isEqualTo("10");
        assertThat(node.at("/metadata/labels/price").asText()).isEqualTo("0.5");
        assertThat(node.at("/metadata/labels/zone").asText()).isEqualTo("a");
        cluster.setNode(NODE);
    }

    @Test
    void answersAgainAfterAPausedApiServerGoesOn() {
        cluster.pauseApi();
        try {
            assertThat(cluster.view().isReady()).isFalse();
        } finally {
            cluster.resumeApi();
        }
        await().atMost(Duration.ofSeconds(10)).until(cluster.view()::isReady);
    }

    @Test
    void notesWritesInTheAuditLogWithTheirUser() throws Exception {
        ClusterApiClient.of(cluster.agentKubeconfig())
                .create(ApiResource.DEPLOYMENTS, Workload.NAMESPACE, Workload.deployment("audited", 0, "", "red"));
        List<String> events = Files.readAllLines(cluster.auditLog());
        assertThat(events)
                .anyMatch(event -> event.contains("\"qonnect-agent\"")
                        && event.contains("\"verb\":\"create\"")
                        && event.contains("/deployments"));
    }
}
