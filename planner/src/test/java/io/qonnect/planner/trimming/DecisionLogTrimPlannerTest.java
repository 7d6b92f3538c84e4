package io.qonnect.planner.trimming;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.AppKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecisionLogTrimPlannerTest {
    private final TrimLog log = new TrimLog(TrimLimits.fixed(40, 4));

    private void busy(int records) {
        for (int i = 0; i < records; i++) {
            log.change("busy");
        }
    }

    @Test
    void doesNotTrimShortLog() {
        log.trimming.onStartOffset(0);
        busy(20);
        log.barrier();
        busy(18);
        assertThat(log.length()).isEqualTo(40);
        assertThat(log.trimming.toRefresh()).isEmpty();
        assertThat(log.trimming.takeTrimOffset()).isEmpty();
    }

    @Test
    void doesNotTrimLogWithUnknownStart() {
        busy(20);
        log.barrier();
        busy(30);
        assertThat(log.trimming.toRefresh()).isEmpty();
        assertThat(log.trimming.takeTrimOffset()).isEmpty();
    }

    @Test
    void allowsLongerLogForManyApplications() {
        log.trimming.onStartOffset(0);
        for (int i = 0; i < 20; i++) {
            log.change("app-" + i);
        }
        log.barrier();
        busy(50);
        assertThat(log.length()).isEqualTo(72);
        assertThat(log.trimming.toRefresh()).isEmpty();
    }

    @Test
    void refreshesOldDecisionsBeforeTrim() {
        log.trimming.onStartOffset(0);
        log.change("old");
        log.change("gone");
        log.end("gone");
        log.barrier();
        busy(40);

        assertThat(log.trimming.toRefresh()).containsExactly(AppKey.parse("old"));
        assertThat(log.trimming.takeTrimOffset()).isEmpty();
        assertThat(log.trimming.toRefresh()).as("the refresh is on its way").isEmpty();
        log.refresh(AppKey.parse("old"));
        assertThat(log.trimming.takeTrimOffset()).hasValue(4);
        assertThat(log.trimming.takeTrimOffset()).as("said once").isEmpty();
        log.drop(4);
        assertThat(log.left().decisions()).isEqualTo(log.fold.decisions());
        assertThat(log.trimming.takeTrimOffset()).isEmpty();
    }

    /**
     * The log may be truncated externally, for example by a wrong retention setting. The planner must repair such a
     * log, because a new reader skips all records up to the next barrier.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repairsLogCutByOthers(boolean barrierLeft) {
        log.trimming.onStartOffset(0);
        log.change("old");
        log.change("other");
        if (barrierLeft) {
            busy(2);
            log.barrier();
        }
        busy(3);
        log.cut(2);
        assertThat(log.trimming.isTruncated()).isTrue();
        assertThat(log.left().decisions()).isNotEqualTo(log.fold.decisions());

        log.ask();
        log.ask();
        log.arrive(Integer.MAX_VALUE);
        log.drop(log.trimming.takeTrimOffset().orElseThrow());

        assertThat(log.trimming.isTruncated()).isFalse();
        assertThat(log.left().decisions()).isEqualTo(log.fold.decisions());
    }

    @Test
    void limitsLogBySizeInBytes() {
        TrimLog large = new TrimLog(new TrimLimits(1_000, 40_000, 4, false));
        large.bytes = 1_000;
        large.trimming.onStartOffset(0);
        for (int i = 0; i < 10; i++) {
            large.change("busy");
        }
        assertThat(large.trimming.barrierDue()).isTrue();
        large.barrier();
        for (int i = 0; i < 27; i++) {
            large.change("busy");
        }
        assertThat(large.trimming.takeTrimOffset()).isEmpty();
        large.ask();
        assertThat(large.trimming.takeTrimOffset()).isEmpty();

        large.change("busy");
        large.ask();
        assertThat(large.trimming.takeTrimOffset()).hasValue(11);
        assertThat(large.trimming.onStartOffset(11)).isTrue();
        large.ask();
        assertThat(large.trimming.takeTrimOffset()).isEmpty();
    }

    @Test
    void trimsToNewestBarrierThatKeepsHalf() {
        log.trimming.onStartOffset(0);
        busy(10);
        log.barrier();
        log.barrier();
        busy(15);
        log.barrier();
        busy(14);
        log.ask();
        assertThat(log.trimming.takeTrimOffset()).hasValue(12);
    }

    @Test
    void refreshesFewAtATime() {
        TrimLog many = new TrimLog(TrimLimits.fixed(1, 4));
        many.trimming.onStartOffset(0);
        for (int i = 0; i < 60; i++) {
            many.change("app-" + i);
        }
        many.barrier();
        for (int i = 0; i < 200; i++) {
            many.change("app-59");
        }
        assertThat(many.trimming.toRefresh())
                .hasSize(DecisionLogTrimPlanner.REFRESHES)
                .startsWith(AppKey.parse("app-0"));
        for (int i = 0; i < DecisionLogTrimPlanner.REFRESHES - 1; i++) {
            many.refresh(AppKey.parse("app-" + i));
        }
        assertThat(many.trimming.toRefresh()).as("one is not back").isEmpty();
        many.refresh(AppKey.parse("app-" + (DecisionLogTrimPlanner.REFRESHES - 1)));
        assertThat(many.trimming.toRefresh()).hasSize(9);
    }

    @Test
    void requestsBarrierWhenLastOneIsOld() {
        log.trimming.onStartOffset(0);
        busy(10);
        assertThat(log.trimming.barrierDue()).isTrue();
        assertThat(log.trimming.barrierDue()).as("it is on its way").isFalse();
        busy(10);
        log.barrier();
        assertThat(log.trimming.barrierDue()).isFalse();
        busy(10);
        assertThat(log.trimming.barrierDue()).isTrue();
    }

    @Test
    void retriesFailedTrimWithLaterBarrier() {
        log.trimming.onStartOffset(0);
        busy(10);
        log.barrier();
        busy(30);
        assertThat(log.trimming.toRefresh()).isEmpty();
        assertThat(log.trimming.takeTrimOffset()).hasValue(11);
        assertThat(log.trimming.failed()).isTrue();
        log.ask();
        assertThat(log.trimming.takeTrimOffset()).isEmpty();
        busy(30);
        log.ask();
        assertThat(log.trimming.takeTrimOffset()).hasValue(42);
    }

    @Test
    void ignoresUnexpectedAnswer() {
        assertThat(log.trimming.onStartOffset(0)).isFalse();
        assertThat(log.trimming.failed()).isFalse();
    }

    @Test
    void requestsStartOfLogInNewTerm() {
        log.trimming.onStartOffset(0);
        log.change("old");
        log.barrier();
        busy(40);
        assertThat(log.trimming.toRefresh()).hasSize(1);
        log.term();
        assertThat(log.trimming.toRefresh()).isEmpty();
        log.trimming.onStartOffset(0);
        assertThat(log.trimming.toRefresh()).containsExactly(AppKey.parse("old"));
    }
}
