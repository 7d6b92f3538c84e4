package io.qonnect.it.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.kubernetes.NodeObjectWriter;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.sim.SimClusterHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HundredClustersTest {
    private static final int CLUSTERS = 100;
    private static final PodBehaviour QUICK =
            new PodBehaviour(Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(20));

    @TempDir
    Path folder;

    @Test
    void runInThisJvmEachWithAWorkloadOfItsOwn() {
        Path certificate = folder.resolve("ca.crt");
        try (SimClusterHost host = new SimClusterHost(certificate)) {
            long begun = System.nanoTime();
            List<ClusterApiClient> views = new ArrayList<>();
            for (int i = 0; i < CLUSTERS; i++) {
                int port = PortAllocator.free();
                host.start("c" + i, port, Set.of("token-" + i), QUICK);
                views.add(new ClusterApiClient("c" + i, "https://127.0.0.1:" + port, "token-" + i, certificate));
            }
            views.forEach(v -> NodeObjectWriter.put(v, new NodeSpec("worker", "4", "8Gi", "8Gi", Map.of())));
            views.forEach(v -> v.create(
                    ApiResource.DEPLOYMENTS, "default", ClusterCases.workload("Deployment", v.cluster(), 1, "a:1")));

            await().atMost(Duration.ofSeconds(60)).until(() -> views.stream().allMatch(HundredClustersTest::available));
            System.out.printf(
                    "%d clusters with a workload each: %.1f s%n", CLUSTERS, (System.nanoTime() - begun) / 1e9);
            for (ClusterApiClient view : views) {
                assertThat(view.list(ApiResource.DEPLOYMENTS, null, null))
                        .singleElement()
                        .satisfies(
                                d -> assertThat(d.at("/metadata/name").asText()).isEqualTo(view.cluster()));
            }
        }
    }

    private static boolean available(ClusterApiClient view) {
        return view.get(ApiResource.DEPLOYMENTS, "default", view.cluster())
                .filter(DeploymentAvailability::isAvailable)
                .isPresent();
    }
}
