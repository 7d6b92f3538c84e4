package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.bench.faults.StreamsLossBenchmark;
import io.qonnect.testbed.command.federation.FederationFaultInjector;
import io.qonnect.testbed.federation.Federation;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a fault benchmark measures the fault and repairs it. The measured times are not asserted. */
@OnFleet
class BenchIT {
    @Test
    @Tag("slow")
    void measuresTheLossOfAStreamsInstance() throws Exception {
        Federation federation = Fleet.shared().federation();

        var report = new StreamsLossBenchmark(
                        FederationFaultInjector.target(federation), new FederationFaultInjector(federation), said -> {})
                .run(1);

        assertThat(report)
                .extractingByKey("runsMillis", InstanceOfAssertFactories.LIST)
                .hasSize(1);
    }
}
