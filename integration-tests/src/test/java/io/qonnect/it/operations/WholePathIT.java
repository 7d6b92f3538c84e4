package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows an application from its file to its deletion, on real Kafka and etcd. The clusters are simulated, so that only a JDK and etcd are needed. */
class WholePathIT {
    @TempDir
    Path folder;

    @Test
    void placesAndDeletesAnApplication() {
        assumeTrue(ExternalToolProvider.ofUser().hasEtcd() || System.getenv("CI") != null, "etcd is not installed");
        try (Federation federation =
                Federation.start(Operator.simulated(folder, 2), Distribution.find(), ProgressListener.SILENT)) {
            Operator operator = new Operator(federation.bootstrapServers());
            operator.awaitClusters(2);

            operator.run("publish", "-f", "../examples/hello.yaml", "--wait", "--timeout", "3m");
            assertThat(clustersWithPods(federation)).hasSize(1);

            assertThat(operator.run("explain", "hello")).contains(clustersWithPods(federation));

            operator.run("delete", "app", "hello");
            eventually(() -> assertThat(clustersWithPods(federation)).isEmpty());
        }
    }

    private static List<String> clustersWithPods(Federation federation) {
        return federation.clusterNames().stream()
                .filter(cluster ->
                        !Operator.pods(federation, List.of(cluster), "hello").isEmpty())
                .toList();
    }
}
