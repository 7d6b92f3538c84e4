package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.LastMove;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.input.StateTimestamps;
import io.qonnect.planner.render.PlacementRenderer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the recorded time and duration of a component's last move. */
class LastMoveTest {
    private static final int COOLDOWN_SECONDS = 20;

    private final LeadFixture fixture = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        List.of("a", "b", "c").forEach(fixture::cluster);
        fixture.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(COOLDOWN_SECONDS), 1));
        fixture.sheet("front a=0.9 b=0.5 c=0.4");
        fixture.says("front", "a", CopyCondition.Available);
    }

    @Test
    void nextLeadWaitsOnlyForTheRestOfTheCooldown() {
        fixture.pass(Duration.ofSeconds(15));
        fixture.sheet("front b=0.9 a=0.5");

        LeadFixture next = new LeadFixture(fixture);

        next.pass(Duration.ofMillis(4_900));
        assertThat(next.states()).containsExactly("front@a:Serving");
        next.pass(Duration.ofMillis(100));
        assertThat(next.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void keepsTheTimeOfTheMoveInLaterDecisions() {
        Instant placed = fixture.decision().lastMove("front").at();
        fixture.pass(Duration.ofSeconds(3));

        fixture.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        fixture.sheet("front a=0.9 b=0.5");

        assertThat(fixture.decision().at()).isAfter(placed);
        assertThat(fixture.decision().moves()).containsEntry("front", new LastMove(placed, null, false, null));
    }

    @Test
    void convertsTheWallClockOnceAndNeverIntoTheFuture() {
        Decision decision = fixture.decision();
        StateTimestamps times = new StateTimestamps(0);

        times.update(decision, 100, decision.at().minus(Duration.ofDays(1)));
        times.update(decision, 200, decision.at().plus(Duration.ofDays(1)));

        assertThat(times.placedSince(Slot.first("front"))).isEqualTo(100);
    }

    @Test
    void countsFromADecisionThatRecordsNoMoves() {
        Decision released = Decision.change(new Stamp(1, 1), "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(LeadFixture.APP)
                .generation(1)
                .choices(fixture.decision().choices())
                .build();
        StateTimestamps times = new StateTimestamps(0);

        times.update(released, 100, Instant.EPOCH.plusNanos(30));

        assertThat(times.placedSince(Slot.first("front"))).isEqualTo(70);
    }

    @Test
    void measuresHowLongBothCopiesRan() {
        startMoveToB();
        fixture.pass(Duration.ofSeconds(7));
        fixture.lasts("front", "b");
        assertThat(seconds(fixture)).isNull();

        fixture.pass(fixture.drainGrace());

        assertThat(fixture.states()).containsExactly("front@a:Retired", "front@b:Serving");
        assertThat(seconds(fixture))
                .isEqualTo(7 + fixture.steadyFor().plus(fixture.drainGrace()).toSeconds());
    }

    @Test
    void failoverKeepsTheLastMeasurement() {
        startMoveToB();
        fixture.settle();
        Long measured = seconds(fixture);

        fixture.silence("b");
        fixture.pass(Duration.ofSeconds(7));
        fixture.settle();

        assertThat(fixture.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(seconds(fixture)).isNotNull().isEqualTo(measured);
    }

    @Test
    void measuresNothingWhenTheOldClusterIsLost() {
        startMoveToB();

        fixture.silence("a");
        fixture.settle();

        assertThat(fixture.state("front", "b")).isEqualTo(CopyState.Serving);
        assertThat(seconds(fixture)).isNull();
    }

    @Test
    void measuresNothingWhenTheMoveFails() {
        startMoveToB();

        fixture.says("front", "b", CopyCondition.Failed);
        fixture.settle();

        assertThat(fixture.states()).containsExactly("front@a:Serving");
        assertThat(seconds(fixture)).isNull();
    }

    /**
     * A move during which the lead changes must not be measured. The next lead restarts the steady and grace periods,
     * which would distort the duration.
     */
    @Test
    void measuresNothingAcrossAChangeOfLead() {
        startMoveToB();

        LeadFixture next = new LeadFixture(fixture);
        next.pass(Duration.ofSeconds(2));
        next.settle();

        assertThat(next.states()).containsExactly("front@b:Serving");
        assertThat(seconds(next)).isNull();
    }

    private void startMoveToB() {
        fixture.pass(Duration.ofSeconds(COOLDOWN_SECONDS));
        fixture.sheet("front b=0.9 a=0.5");
        assertThat(fixture.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    private static @Nullable Long seconds(LeadFixture lead) {
        Placement placement = PlacementRenderer.of(LeadFixture.APP.component("front"), lead.decision());
        return Objects.requireNonNull(placement).moveSeconds();
    }
}
