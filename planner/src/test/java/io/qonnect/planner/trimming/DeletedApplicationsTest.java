package io.qonnect.planner.trimming;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that the log, which every starting lead and command reads, does not fill up with deleted applications. */
class DeletedApplicationsTest {
    @Test
    void shortensALogOfDeletedApplications() {
        TrimLog log = createAndDelete(TrimLimits.DEFAULT, 10_000, 9_990);

        assertThat(log.length()).isBetween(5_000, 10_000);
        assertThat(log.left().decisions()).hasSize(10).isEqualTo(log.fold.decisions());
    }

    @Test
    void keepsTheLogShortWhileApplicationsComeAndGo() {
        TrimLog log = createAndDelete(TrimLimits.DEFAULT, 10, 0);
        for (int i = 0; i < 10_000; i++) {
            for (int step = 0; step < 7; step++) {
                log.change("preview-" + i);
            }
            log.end("preview-" + i);
            trimIfDue(log);
            assertThat(log.length()).isLessThanOrEqualTo(10_000);
        }

        assertThat(log.left().decisions()).hasSize(10).isEqualTo(log.fold.decisions());
    }

    @Test
    void keepsTheHistoryAfterFewDeletions() {
        TrimLog log = createAndDelete(TrimLimits.DEFAULT, 1_000, 999);
        for (int i = 0; i < 20_000; i++) {
            log.change("busy");
            trimIfDue(log);
        }

        assertThat(log.start).isZero();
    }

    @Test
    void keepsLimitsThatAnOperatorHasSet() {
        assertThat(createAndDelete(TrimLimits.fixed(100_000, 20), 10_000, 9_990).start)
                .isZero();
    }

    private static TrimLog createAndDelete(TrimLimits limits, int created, int deleted) {
        TrimLog log = new TrimLog(limits);
        log.trimming.onStartOffset(0);
        for (int i = 0; i < 3 * created; i++) {
            log.change("app-" + i % created);
            trimIfDue(log);
        }
        for (int i = 0; i < deleted; i++) {
            log.end("app-" + i);
            trimIfDue(log);
        }
        return log;
    }

    private static void trimIfDue(TrimLog log) {
        log.ask();
        log.arrive(Integer.MAX_VALUE);
        log.trimming.takeTrimOffset().ifPresent(log::drop);
    }
}
