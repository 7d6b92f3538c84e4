package io.qonnect.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.FederationView;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WaitLimitTest {
    private final FederationView view = new FederationView();
    private boolean dataMoves;

    @Test
    void theDefaultCountsFromTheEndOfAMoveWithData() {
        WaitLimit limit = WaitLimit.of(null, "60s", any -> dataMoves);
        assertThat(limit.update(Duration.ofSeconds(5), view)).hasMinutes(1);

        dataMoves = true;
        assertThat(limit.update(Duration.ofMinutes(30), view)).hasMinutes(31);

        dataMoves = false;
        assertThat(limit.update(Duration.ofMinutes(32), view)).hasMinutes(31);
    }

    @Test
    void aGivenTimeoutAlwaysHolds() {
        assertThat(WaitLimit.of("2m", "60s", any -> true).update(Duration.ofMinutes(30), view))
                .hasMinutes(2);
    }

    @Test
    void aMoveThatNeverEndsDoesNotHoldACommandForEver() {
        assertThat(WaitLimit.of(null, "60s", any -> true).update(Duration.ofHours(5), view))
                .hasMinutes(61);
    }
}
