package io.qonnect.testbed.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SustainableRateSearchTest {
    @Test
    void stopsAtFirstRateThatFailsTwice() {
        SustainableRateSearch steps = new SustainableRateSearch(100, 1.5, 1000);
        steps.recordResult(true);
        assertThat(steps.rate()).isEqualTo(150);
        steps.recordResult(true);
        assertThat(steps.rate()).isEqualTo(225);
        steps.recordResult(false);
        assertThat(steps.hasNext()).isTrue();
        assertThat(steps.rate()).isEqualTo(225);
        steps.recordResult(false);
        assertThat(steps.hasNext()).isFalse();
        assertThat(steps.sustained()).isEqualTo(150);
        assertThat(steps.limitFound()).isTrue();
    }

    @Test
    void toleratesSingleFailure() {
        SustainableRateSearch steps = new SustainableRateSearch(100, 2, 400);
        steps.recordResult(false);
        steps.recordResult(true);
        steps.recordResult(false);
        assertThat(steps.hasNext()).isTrue();
        assertThat(steps.rate()).isEqualTo(200);
    }

    @Test
    void stopsAtHighestRateWithoutLimit() {
        SustainableRateSearch steps = new SustainableRateSearch(100, 2, 300);
        steps.recordResult(true);
        steps.recordResult(true);
        assertThat(steps.hasNext()).isFalse();
        assertThat(steps.sustained()).isEqualTo(200);
        assertThat(steps.limitFound()).isFalse();
    }

    @Test
    void reportsNoRateWhenFirstStepFails() {
        SustainableRateSearch steps = new SustainableRateSearch(100, 2, 300);
        steps.recordResult(false);
        steps.recordResult(false);
        assertThat(steps.sustained()).isZero();
        assertThat(steps.limitFound()).isTrue();
    }

    @Test
    void rejectsFactorOfOne() {
        assertThatThrownBy(() -> new SustainableRateSearch(100, 1, 300))
                .hasMessage("steps from 100.0 by 1.0 up to 300.0");
    }
}
