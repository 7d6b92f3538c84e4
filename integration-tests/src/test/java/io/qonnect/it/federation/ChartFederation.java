package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.it.agent.LeastRights;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.operations.Shell;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.MemberCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Three connected control planes whose agents have the default rights, and a fourth for Helm. All have room and volumes for any chart. */
final class ChartFederation implements AutoCloseable {
    private static final ApiResource CLAIMS = new ApiResource("v1", "persistentvolumeclaims");
    private static final ApiResource VOLUMES = new ApiResource("v1", "persistentvolumes");

    final Operator operator;
    final List<MemberCluster> members;
    final MemberCluster ofHelm;

    private final Federation federation;
    private final ScheduledExecutorService provisioner = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> provisioning;

    ChartFederation(Path folder) {
        federation = Federation.start(
                FederationOptions.paper(folder)
                        .withProfile("default")
                        .withMembers(4)
                        .withLeads(1)
                        .withStreams(1),
                Distribution.find(),
                System.out::println);
        operator = new Operator(federation.bootstrapServers());
        List<MemberCluster> all =
                federation.clusterNames().stream().map(federation::member).toList();
        members = all.subList(0, 3);
        ofHelm = all.get(3);
        provisioning = provisioner.scheduleWithFixedDelay(
                () -> all.forEach(member -> provision(member.view())), 0, 1, TimeUnit.SECONDS);
    }

    void prepare() throws IOException {
        enlarge(ofHelm.view());
        operator.run("cordon", ofHelm.name());
        for (MemberCluster member : members) {
            enlarge(member.view());
            Path kubeconfig = ((KubeCluster) member).agentKubeconfig();
            Files.writeString(kubeconfig, LeastRights.only(member.view(), kubeconfig));
            Shell.run(member.kubeconfig(), "./qonnect rbac --connectivity service | kubectl apply -f -");
            federation.agent(member.name()).kill();
            federation.agent(member.name()).restart();
            operator.run("set", "cluster", member.name(), "connectivity=service", "network=flat");
        }
    }

    private static void enlarge(ClusterApiClient cluster) {
        cluster.create(
                new ApiResource("storage.k8s.io/v1", "storageclasses"),
                null,
                Yaml.tree(
                        "{metadata: {name: any, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}, provisioner: example.org/test}"));
        for (JsonNode node : cluster.list(ApiResource.NODES, null, null)) {
            String name = node.at("/metadata/name").asText();
            cluster.patch(
                    ApiResource.NODES,
                    null,
                    name,
                    Yaml.tree("{metadata: {labels: {kubernetes.io/os: linux, beta.kubernetes.io/os: linux}}}"));
            cluster.patchStatus(
                    ApiResource.NODES,
                    null,
                    name,
                    Yaml.tree("{status: {capacity: %1$s, allocatable: %1$s}}"
                            .formatted("{cpu: '128', memory: 1Ti, pods: '250', ephemeral-storage: 1Ti}")));
        }
    }

    private static void provision(ClusterApiClient cluster) {
        for (JsonNode claim : cluster.list(CLAIMS, null, null)) {
            String uid = claim.at("/metadata/uid").asText();
            if (!claim.path("spec").has("volumeName")
                    && cluster.get(VOLUMES, null, uid).isEmpty()) {
                cluster.create(
                        VOLUMES,
                        null,
                        Yaml.tree(
                                "{metadata: {name: '%1$s'}, spec: {storageClassName: any, hostPath: {path: /%1$s}, capacity: %2$s, accessModes: %3$s, claimRef: {uid: '%1$s', namespace: %4$s, name: %5$s}}}"
                                        .formatted(
                                                uid,
                                                claim.at("/spec/resources/requests"),
                                                claim.at("/spec/accessModes"),
                                                claim.at("/metadata/namespace"),
                                                claim.at("/metadata/name"))));
            }
        }
    }

    @Override
    public void close() {
        try (federation) {
            assertThat(provisioning).isNotDone();
        } finally {
            provisioner.shutdownNow();
        }
    }
}
