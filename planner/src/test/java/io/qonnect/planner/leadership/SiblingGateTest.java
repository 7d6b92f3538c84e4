package io.qonnect.planner.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiblingGateTest {
    private static final long DELAY = 30;
    private static final long OPEN = Long.MIN_VALUE;
    private static final Rollout ROLLOUT =
            new Rollout(Rollout.State.Complete, 1L, 1, 0, 0, List.of(), null, Map.of(), List.of());

    private final SiblingGate gate = new SiblingGate(Duration.ofNanos(DELAY));
    private final DecisionLogReducer reducer = new DecisionLogReducer();
    private long offset;
    private long seq;

    @Test
    void isOpenInLogThatOnlyThisReleaseHasWritten() {
        barrier(false);
        assertThat(gate.opensAt(100)).isEqualTo(OPEN);

        read(shop().rollout(ROLLOUT).build(), 100);
        assertThat(gate.opensAt(100)).isEqualTo(OPEN);
    }

    @Test
    void countsDelayFromFirstSpreadRecordAfterEarlierReleaseHasLed() {
        barrier(false);
        barrier(true);
        read(shop().build(), 10);
        assertThat(gate.opensAt(100)).isEqualTo(100 + DELAY);

        read(shop().rollout(ROLLOUT).build(), 105);
        read(shop().rollout(ROLLOUT).build(), 110);
        barrier(false);
        assertThat(gate.opensAt(120)).isEqualTo(105 + DELAY);
    }

    @Test
    void waitsIfBeginningOfLogIsUnknown() {
        offset = 7;
        barrier(false);

        assertThat(gate.opensAt(100)).isEqualTo(100 + DELAY);
    }

    @Test
    void isOpenForReplicaThatStartsWhileSiblingsRun() {
        offset = 7;
        barrier(false);
        Copy site = Copy.builder("till", "shop-1", CopyState.Serving, new Stamp(1, 1))
                .slotId("@shop-1")
                .build();
        read(shop().copies(List.of(site)).build(), 100);
        read(shop().rollout(ROLLOUT).build(), 101);

        assertThat(gate.opensAt(101)).isEqualTo(OPEN);
    }

    @Test
    void waitsAgainAfterLastSpreadWasRemoved() {
        barrier(true);
        read(shop().rollout(ROLLOUT).build(), 100);
        read(shop().build(), 200);
        read(shop().rollout(ROLLOUT).build(), 300);

        assertThat(gate.opensAt(300)).isEqualTo(300 + DELAY);
    }

    private DecisionBuilder shop() {
        return Decision.change(new Stamp(1, seq++), "term", "qonnect", Instant.EPOCH, "lead")
                .application(AppKey.parse("shop"));
    }

    private void barrier(boolean ofEarlierRelease) {
        gate.onRecord(offset, ofEarlierRelease);
        read(Decision.barrier(new Stamp(1, seq++), "term", "qonnect", Instant.EPOCH, "lead"), 0);
    }

    private void read(Decision decision, long nanos) {
        gate.onRecord(offset, false);
        assertThat(reducer.accept(offset++, decision)).isEqualTo(DecisionLogReducer.Verdict.Effective);
        gate.onEffective(decision, reducer.spreadRecords(), nanos);
    }
}
