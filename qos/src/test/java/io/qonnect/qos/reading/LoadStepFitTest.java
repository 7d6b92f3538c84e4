package io.qonnect.qos.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.cluster.ValueTrend;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes have 16 cores, and draw 100 W and 5 W for each busy core. */
class LoadStepFitTest {
    private final LoadStepFit fit = new LoadStepFit(new LoadStepFit.Sums(16, 0, 0));
    private Instant now = Instant.EPOCH;

    /** Sets the load, and measures each value two minutes after the one before. */
    private void measure(double cores, double... watts) {
        fit.setLoad(cores, now);
        for (double value : watts) {
            now = now.plusSeconds(120);
            fit.measure(value, now);
        }
    }

    private void measureJustAfterStep(double cores, double watts) {
        fit.setLoad(cores, now);
        now = now.plusSeconds(20);
        fit.measure(watts, now);
    }

    @Test
    void doubtsASmallStepWhileTheNoiseIsNotKnown() {
        measure(1, 107);
        measure(2, 108);

        assertThat(fit.wattsPerCore()).hasValueCloseTo(1.0, within(1e-9));
        assertThat(fit.likelyWattsPerCore().high()).isGreaterThan(5);
    }

    @Test
    void trustsAMeterThatHasShownNoNoise() {
        measure(1, 105, 105, 105, 105);
        measure(9, 145, 145, 145, 145, 145);

        assertThat(fit.likelyWattsPerCore().low()).isBetween(4.5, 4.99);
    }

    @ParameterizedTest
    @CsvSource({"150, 10", "130, 6", "110, 2", "90, 2"})
    void putsALateValueDownToTheLoadThatItShows(double watts, double load) {
        measure(2, 110);
        measure(10, 150);

        measureJustAfterStep(2, watts);

        assertThat(fit.measuredLoad()).isCloseTo(load, within(1e-9));
    }

    @ParameterizedTest
    @CsvSource({"111, 2", "150, 10"})
    void tellsOldFromNewLoadAtTheFirstStep(double watts, double load) {
        measure(2, 110);

        measureJustAfterStep(10, watts);

        assertThat(fit.measuredLoad()).isEqualTo(load);
    }

    @Test
    void doesNotKnowWhichLoadItsFirstValueShows() {
        measureJustAfterStep(10, 110);

        assertThat(fit.possibleLoads(now)).isEqualTo(new ValueTrend.Range(0, 16));
        measure(10, 150);
        assertThat(fit.possibleLoads(now)).isEqualTo(ValueTrend.Range.of(10));
    }
}
