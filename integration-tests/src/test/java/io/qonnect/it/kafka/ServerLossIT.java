package io.qonnect.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.bench.faults.ServerLossBenchmark;
import io.qonnect.testbed.command.federation.FederationFaultInjector;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a federation on three brokers, etcd servers and Streams instances, and kills one of each. */
@Tag("slow")
class ServerLossIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void losesNoApplication() throws Exception {
        FederationOptions options = FederationOptions.paper(folder)
                .withClusterKind(ClusterKind.sim)
                .withMembers(3)
                .withLeads(2)
                .withStreams(3)
                .withServers(3)
                .withProfile("default");
        try (Federation federation = Federation.start(options, Distribution.find(), line -> {})) {
            FederationFaultInjector faults = new FederationFaultInjector(federation);

            Map<String, Object> report = new ServerLossBenchmark(
                            FederationFaultInjector.target(federation), faults, 2, 10, line -> {})
                    .run(1);

            assertThat(report).containsEntry("missing", 0).containsEntry("failedSends", 0);
        }
    }
}
