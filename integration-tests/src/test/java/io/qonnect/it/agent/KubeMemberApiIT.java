package io.qonnect.it.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
class KubeMemberApiIT extends MemberApiContractTest {
    @TempDir
    private static Path folder;

    private static Etcd etcd;
    private static KubeCluster cluster;
    private static KubeMemberClusterApi api;

    @BeforeAll
    static void start() throws IOException {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        etcd = Etcd.start("etcd", tools.etcd(), folder.resolve("etcd"), Etcd.Options.TEST);
        cluster = KubeCluster.start(
                "one",
                0,
                new NodeSpec("worker", "6", "7160844288", "4114046976", Map.of()),
                etcd.endpoint(),
                tools,
                folder.resolve("one"),
                KubeOptions.TEST);
        api = new KubeMemberClusterApi(KubeClients.of(cluster.agentKubeconfig()).calls());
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

    @Override
    MemberClusterApi api() {
        return api;
    }

    @Override
    void changeByOthers(ObjectRef ref, JsonNode mergePatch) {
        cluster.view().patch(ApiResource.CONFIG_MAPS, ref.namespace(), ref.name(), mergePatch);
    }
}
