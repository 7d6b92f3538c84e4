package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.it.chart.Chart;
import io.qonnect.it.chart.PodSpec;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the charts with Helm on a real control plane that admits only restricted pods. Its kubelets are fake, so the
 * test itself starts the processes with the environment of their pods.
 */
@OnFleet
@Tag("slow")
class ChartIT {
    private static final String CLUSTER = "cloud-energy";
    private static final Map<String, Object> RESTRICTED =
            Map.of("metadata", Map.of("labels", Map.of("pod-security.kubernetes.io/enforce", "restricted")));

    @TempDir
    private Path folder;

    private final Fleet fleet = Fleet.shared();
    private final MemberCluster member = fleet.federation().member(CLUSTER);

    @Test
    void agentRunsWithRightsOfItsChart() {
        String namespace = AgentRbacManifests.NAMESPACE;
        restricted(namespace);
        Chart.AGENT.install(
                "edge",
                namespace,
                member.kubeconfig(),
                Map.of(
                        "cluster",
                        CLUSTER,
                        "kafka.bootstrapServers",
                        fleet.federation().bootstrapServers(),
                        "profile",
                        "fast",
                        "image.repository",
                        "qonnect-agent"));
        awaitAvailable(namespace, "qonnect-agent");
        try (ChildProcess agent = run(namespace, "agent", Map.of("QONNECT_KUBECONFIG", kubeconfig(namespace)))) {
            App app = App.named("by-chart").component("web", "cloud").on(CLUSTER);
            fleet.publish(app);
            fleet.awaitPlaced(app.name(), Map.of("web", CLUSTER));
            fleet.delete(app.name());
            fleet.awaitNothingLeft(app.name());
            assertThat(agent.alive()).isTrue();
        } finally {
            fleet.federation().agent(CLUSTER).restart();
        }

        Chart.AGENT.upgrade("edge", namespace, member.kubeconfig(), Map.of("watchdog.enabled", "true"));
        awaitAvailable(namespace, "qonnect-watchdog");
        Chart.uninstall("edge", namespace, member.kubeconfig());
        assertThat(member.view().list(ApiResource.DEPLOYMENTS, namespace, null)).isEmpty();
    }

    @Test
    void leadsAndStreamsBecomeReady() throws IOException {
        String namespace = "qonnect";
        restricted(namespace);
        Path routes = Folders.create(folder.resolve("routes"));
        Files.copy(Path.of("../examples/routes/decisions.yaml"), routes.resolve("decisions.yaml"));
        Chart.CONTROL.install(
                "qonnect",
                namespace,
                member.kubeconfig(),
                Map.of(
                        "kafka.bootstrapServers", fleet.federation().bootstrapServers(),
                        "etcd.endpoints", fleet.federation().etcdEndpoints(),
                        "profile", "fast",
                        "lead.routes", "routes",
                        "image.repository", "qonnect-control"));
        awaitAvailable(namespace, "qonnect-lead");
        run(namespace, "lead", Map.of()).close();
        run(namespace, "streams", Map.of()).close();
        Chart.uninstall("qonnect", namespace, member.kubeconfig());
        member.view().delete(ApiResource.NAMESPACES, null, namespace);
    }

    /** Creates a namespace that admits only restricted pods, or changes an existing one. */
    private void restricted(String namespace) {
        ObjectNode object = Json.mapper().valueToTree(RESTRICTED);
        if (member.view().get(ApiResource.NAMESPACES, null, namespace).isPresent()) {
            member.view().patch(ApiResource.NAMESPACES, null, namespace, object);
        } else {
            ((ObjectNode) object.path("metadata")).put("name", namespace);
            member.view()
                    .create(
                            ApiResource.NAMESPACES,
                            null,
                            object.put("apiVersion", "v1").put("kind", "Namespace"));
        }
    }

    private void awaitAvailable(String namespace, String deployment) {
        await(deployment)
                .atMost(Fleet.PATIENCE)
                .until(() -> member.view()
                        .get(ApiResource.DEPLOYMENTS, namespace, deployment)
                        .filter(DeploymentAvailability::isAvailable)
                        .isPresent());
    }

    /** Starts the process of a component's pod and returns when its readiness probe succeeds. */
    private ChildProcess run(String namespace, String component, Map<String, String> more) {
        JsonNode pod = await("a pod")
                .atMost(Fleet.PATIENCE)
                .until(
                        () -> member.view()
                                .list(ApiResource.PODS, namespace, "app.kubernetes.io/component=" + component),
                        pods -> !pods.isEmpty())
                .get(0);
        PodSpec spec = new PodSpec(pod.path("spec"));
        spec.spec()
                .path("volumes")
                .forEach(v -> Folders.create(folder.resolve(v.path("name").asText())));
        Map<String, String> environment =
                new TreeMap<>(spec.environment(pod.at("/metadata/name").asText(), folder));
        environment.putAll(more);
        Path launcher = Path.of("../bin", spec.command()).toAbsolutePath();
        ChildProcess proc = ChildProcess.start(new ChildProcessSpec(
                component, List.of(launcher.toString()), environment, folder.resolve(component + ".log"), false));
        ReadinessWaiter.awaitOrKill(proc, Fleet.PATIENCE, () -> succeeds(spec.probe(folder)));
        return proc;
    }

    private static boolean succeeds(List<String> command) {
        try {
            Process probe = new ProcessBuilder(command).start();
            return probe.waitFor(10, TimeUnit.SECONDS) && probe.exitValue() == 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Returns a kubeconfig for the service account of the chart, because a process outside the cluster has no mounted
     * token.
     */
    private String kubeconfig(String namespace) {
        ObjectNode request = Json.mapper().createObjectNode();
        request.put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
        ApiResource token = new ApiResource("v1", "serviceaccounts/" + AgentRbacManifests.NAME + "/token");
        String issued = member.view()
                .create(token, namespace, request)
                .at("/status/token")
                .asText();
        try {
            String text = Files.readString(member.agentKubeconfig());
            return Files.writeString(
                            folder.resolve("kubeconfig"),
                            text.replaceFirst("token: \"[^\"]+\"", "token: \"" + issued + "\""))
                    .toString();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
