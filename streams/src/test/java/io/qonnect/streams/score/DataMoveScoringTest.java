package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.TransferForecast;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which moves Score offers to a component with {@code moveFor: Gain} when prices vary over time. */
class DataMoveScoringTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final TransferForecast SMALL = new TransferForecast(100_000_000, 60, 20);

    private final SignalFixture fixture = new SignalFixture();

    @BeforeEach
    void placeInA() {
        fixture.data = new DataSpec("keys", 3600, 0, DataSpec.MoveFor.Gain);
        fixture.dataMove = SMALL;
        fixture.cluster("a", "power.node: 100 W");
        fixture.cluster("b", "power.node: 100 W");
        fixture.wish("weights: {cost: 1}");
        fixture.place("a", 60);
        fixture.prices("a", HOUR.multipliedBy(13), 100);
    }

    @Test
    void offersALastingGainUntilTheDataHasGrown() throws Exception {
        fixture.prices("b", HOUR.multipliedBy(13), 90);
        fixture.pass(Duration.ofMinutes(2));
        assertThat(fixture.offered()).containsExactly("b");

        fixture.dataMove = new TransferForecast(100_000_000_000L, 16_000, 2000);
        fixture.place("a", 16_000);
        assertThat(fixture.offered()).isEmpty();

        fixture.dataMove = SMALL;
        fixture.place("a", 60);
        fixture.restart();
        assertThat(fixture.offered()).containsExactly("b");
    }

    @Test
    void offersNoGainThatTurnsIntoALossWithinTheCooldown() {
        fixture.prices("b", HOUR, 50, 50, 130, 130, 130, 130, 130, 130, 130, 130, 130, 130, 130);
        fixture.pass(Duration.ofMinutes(2));
        assertThat(fixture.everOffered()).isEmpty();
        assertThat(String.valueOf(fixture.scores().offers())).contains("would not pay within 24 h");

        fixture.data = null;
        fixture.wish("weights: {cost: 1}");
        assertThat(fixture.offered())
                .as("without data, it could come back in time")
                .containsExactly("b");
    }
}
