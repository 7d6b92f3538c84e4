package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.bench.StreamsLoss;
import io.qonnect.testbed.command.federation.FederationFaults;
import io.qonnect.testbed.federation.Federation;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a fault benchmark measures the fault and repairs it. The measured times are not asserted. */
@OnFleet
class BenchIT {
    /** Run by hand, because {@code RestartIT} already covers the failover. */
    @Test
    @Tag("slow")
    void measuresTheLossOfAStreamsInstance() throws Exception {
        Federation federation = Fleet.shared().federation();

        var report = new StreamsLoss(FederationFaults.target(federation), new FederationFaults(federation), said -> {})
                .run(1);

        assertThat(report)
                .extractingByKey("runsMillis", InstanceOfAssertFactories.LIST)
                .hasSize(1);
    }
}
