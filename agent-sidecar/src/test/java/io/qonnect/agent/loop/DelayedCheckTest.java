package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyDetails;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DelayedCheckTest {

    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");

    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final List<Long> checks = new ArrayList<>();
    private final ComponentReporter reporter = new ComponentReporter(
            threads,
            threads.clock(),
            reports,
            new NodeReporter(new ObservedCluster(Clock.systemUTC()), threads, reports, threads.clock()),
            key -> checks.add(threads.clock().millis()),
            (key, redactor) -> CopyDetails.NONE);

    @Test
    void checksComponentsThatAreDueSoonAfterEachOtherTogether() {
        reporter.checkAt(WEB, new ComponentState(), Instant.ofEpochMilli(3_810));
        reporter.checkAt(WEB, new ComponentState(), Instant.ofEpochMilli(3_990));
        threads.pass(60_000);

        assertThat(checks).containsExactly(4_000L, 4_000L);
    }

    @Test
    void keepsOnlyTheEarliestCheckOfAComponent() {
        ComponentState state = new ComponentState();
        reporter.checkAt(WEB, state, Instant.ofEpochMilli(4_000));
        reporter.checkLater(WEB, state);
        reporter.checkAt(WEB, state, Instant.ofEpochMilli(2_000));
        threads.pass(60_000);

        assertThat(checks).containsExactly(250L);
    }

    @Test
    void checksAComponentWithoutAStabilityPeriodAfterFiveSeconds() {
        reporter.checkAt(WEB, new ComponentState(), Instant.MAX);
        threads.pass(60_000);

        assertThat(checks).containsExactly(5_000L);
    }
}
