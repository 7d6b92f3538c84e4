package io.qonnect.kb.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.Heartbeat;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FencingDelayCalculatorTest {
    private static final Heartbeat WATCHED =
            Heartbeat.builder(1000).fenceMillis(40_000L).build();

    @Test
    void addsTimeoutGraceAndMargin() {
        assertThat(FencingDelayCalculator.after(copy(30), WATCHED)).contains(Duration.ofSeconds(75));
    }

    @Test
    void isEmptyWithoutWatchdog() {
        assertThat(FencingDelayCalculator.after(copy(null), WATCHED)).isEmpty();
        assertThat(FencingDelayCalculator.after(
                        copy(30), Heartbeat.builder(1000).build()))
                .isEmpty();
        assertThat(FencingDelayCalculator.after(copy(30), null)).isEmpty();
    }

    private static Copy copy(@Nullable Integer grace) {
        return Copy.builder("web", "a", CopyState.Serving, new Stamp(1, 1))
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .wasAvailable(true)
                .graceSeconds(grace)
                .lastReport(null)
                .build();
    }
}
