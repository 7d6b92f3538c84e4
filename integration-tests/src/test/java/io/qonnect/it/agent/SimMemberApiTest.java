package io.qonnect.it.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.SimClusterProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class SimMemberApiTest extends MemberApiContractTest {
    @TempDir
    private static Path folder;

    private static @Nullable SimClusterProcess process;
    private static @Nullable KubeMemberClusterApi api;

    @BeforeAll
    static void start() throws IOException {
        process = SimClusterProcess.start(List.of("one"), folder.resolve("sim"), PodBehaviour.DEFAULT, false);
        api = new KubeMemberClusterApi(
                KubeClients.of(process.cluster("one").agentKubeconfig()).calls());
    }

    @AfterAll
    static void stop() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    MemberClusterApi api() {
        return Objects.requireNonNull(api);
    }

    @Override
    void changeByOthers(ObjectRef ref, JsonNode mergePatch) {
        Objects.requireNonNull(process)
                .cluster("one")
                .view()
                .patch(ApiResource.CONFIG_MAPS, ref.namespace(), ref.name(), mergePatch);
    }
}
