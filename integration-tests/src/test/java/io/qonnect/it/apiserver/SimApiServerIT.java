package io.qonnect.it.apiserver;

import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.SimClusterProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SimApiServerIT extends ApiServerContractTest {
    @TempDir
    private static Path folder;

    private static @Nullable SimClusterProcess process;

    @BeforeAll
    static void start() {
        process = SimClusterProcess.start(List.of("one"), folder.resolve("sim"), PodBehaviour.DEFAULT, false);
        process.cluster("one").setNode(NODE);
    }

    @AfterAll
    static void stop() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    MemberCluster cluster() {
        return Objects.requireNonNull(process).cluster("one");
    }
}
