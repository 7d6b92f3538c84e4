package io.qonnect.it.apiserver;

import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
@Tag("slow")
class KubeApiServerIT extends UpdateCases {
    @TempDir
    private static Path folder;

    private static @Nullable Etcd etcd;
    private static @Nullable KubeCluster cluster;

    @BeforeAll
    static void start() {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        Etcd objects = Etcd.start("etcd", tools.etcd(), folder.resolve("etcd"), Etcd.Options.TEST);
        etcd = objects;
        cluster = KubeCluster.start("one", 0, NODE, objects.endpoint(), tools, folder.resolve("one"), KubeOptions.TEST);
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
    MemberCluster cluster() {
        return Objects.requireNonNull(cluster);
    }
}
