package io.qonnect.planner.trimming;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.fixture.Seeds;
import java.util.Random;

/**
 * Tests with random event sequences that the trimmed log produces the same state as the complete log, and that the
 * trimmed log's length is bounded.
 */
class TrimPlannerPropertyTest {
    private static final TrimLimits LIMITS = TrimLimits.fixed(60, 8);
    private static final int APPLICATIONS = 30;

    @Seeds(200)
    void keepsStateWhenLogIsTrimmed(long seed) {
        Random random = new Random(seed);
        TrimLog log = new TrimLog(LIMITS);
        for (int i = 0; i < 3_000; i++) {
            step(log, random);
            log.trimming.takeTrimOffset().ifPresent(before -> {
                if (random.nextInt(4) == 0) {
                    log.trimming.failed();
                } else {
                    log.drop(before);
                    same(log);
                }
            });
        }
        same(log);
        assertThat(log.start).as("it was trimmed").isPositive();
        assertThat(log.length()).as("it stays short").isLessThan(3 * APPLICATIONS * LIMITS.perApplication());
    }

    private static void step(TrimLog log, Random random) {
        int first = random.nextInt(APPLICATIONS);
        String app = "app-" + Math.min(first, random.nextInt(APPLICATIONS));
        int luck = random.nextInt(200);
        if (luck == 0) {
            log.term();
        } else if (luck == 1) {
            log.newReplica();
        } else if (luck < 10) {
            log.stale(app);
        } else if (luck < 30) {
            log.end(app);
        } else if (luck < 60) {
            log.trimming.onStartOffset(log.start);
        } else if (luck < 75) {
            log.ask();
        } else if (luck < 90) {
            log.arrive(1 + random.nextInt(12));
        } else {
            log.change(app);
        }
    }

    private static void same(TrimLog log) {
        DecisionLogReducer left = log.left();
        assertThat(left.decisions()).isEqualTo(log.fold.decisions());
        assertThat(left.last()).isEqualTo(log.fold.last());
        assertThat(left.term()).isEqualTo(log.fold.term());
        assertThat(left.systemId()).isEqualTo(log.fold.systemId());
    }
}
