package io.qonnect.agent.drift;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DriftCorrectionLimiterTest {
    private final DriftCorrectionLimiter limiter = new DriftCorrectionLimiter();

    @Test
    void allowsTheFirstCorrectionsAtOnce() {
        assertThat(limiter.waitMillis(1_000)).isZero();
        limiter.recordCorrection(1_000);

        assertThat(limiter.waitMillis(1_001)).isZero();
        assertThat(limiter.isContested(1_001)).isFalse();
    }

    @Test
    void doublesThePausesInAContest() {
        long now = 0;
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 13; i++) {
            long wait = limiter.waitMillis(now);
            seconds.add(wait / 1_000);
            now += wait;
            limiter.recordCorrection(now);
        }

        assertThat(seconds).containsExactly(0L, 0L, 0L, 0L, 0L, 10L, 20L, 40L, 80L, 160L, 300L, 300L, 300L);
        assertThat(limiter.isContested(now)).isTrue();
    }

    @Test
    void countsTheSixthCorrectionAsAContest() {
        for (int i = 0; i < DriftCorrectionLimiter.MAX_CONSECUTIVE_CORRECTIONS; i++) {
            limiter.recordCorrection(i);
            assertThat(limiter.isContested(i)).isFalse();
        }
        limiter.recordCorrection(10_000);

        assertThat(limiter.isContested(10_000)).isTrue();
    }

    @Test
    void limitsTheWaitWhenTheClockIsSetBack() {
        for (int i = 0; i < 8; i++) {
            limiter.recordCorrection(10_000_000);
        }

        assertThat(limiter.waitMillis(1_000)).isEqualTo(80_000);
    }

    @Test
    void endsAContestAfterTenQuietMinutes() {
        for (int i = 0; i < 10; i++) {
            limiter.recordCorrection(i);
        }

        assertThat(limiter.isContested(DriftCorrectionLimiter.QUIET_MILLIS + 8)).isTrue();
        assertThat(limiter.isContested(DriftCorrectionLimiter.QUIET_MILLIS + 9)).isFalse();
        assertThat(limiter.waitMillis(DriftCorrectionLimiter.QUIET_MILLIS + 9)).isZero();
    }
}
