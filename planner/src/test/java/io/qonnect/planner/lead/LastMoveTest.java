package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.LastMove;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.StateTimes;
import io.qonnect.planner.render.PlacementRenderer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The time of a component's last move, and its duration. */
class LastMoveTest {
    private static final int COOLDOWN_SECONDS = 20;

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        List.of("a", "b", "c").forEach(stage::cluster);
        stage.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(COOLDOWN_SECONDS), 1));
        stage.sheet("front a=0.9 b=0.5 c=0.4");
        stage.says("front", "a", CopyCondition.Available);
    }

    @Test
    void nextLeadWaitsOnlyForTheRestOfTheCooldown() {
        stage.pass(Duration.ofSeconds(15));
        stage.sheet("front b=0.9 a=0.5");

        LeadFixture next = new LeadFixture(stage);

        next.pass(Duration.ofMillis(4_900));
        assertThat(next.states()).containsExactly("front@a:Serving");
        next.pass(Duration.ofMillis(100));
        assertThat(next.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void keepsTheTimeOfTheMoveInLaterDecisions() {
        Instant placed = stage.decision().lastMove("front").at();
        stage.pass(Duration.ofSeconds(3));

        stage.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        stage.sheet("front a=0.9 b=0.5");

        assertThat(stage.decision().at()).isAfter(placed);
        assertThat(stage.decision().moves()).containsEntry("front", new LastMove(placed, null, false));
    }

    @Test
    void convertsTheWallClockOnceAndNeverIntoTheFuture() {
        Decision decision = stage.decision();
        StateTimes times = new StateTimes(0);

        times.see(decision, 100, decision.at().minus(Duration.ofDays(1)));
        times.see(decision, 200, decision.at().plus(Duration.ofDays(1)));

        assertThat(times.placedSince("front")).isEqualTo(100);
    }

    @Test
    void countsFromADecisionThatRecordsNoMoves() {
        Decision released = Decision.change(new Stamp(1, 1), "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(LeadFixture.APP, 1)
                .choices(stage.decision().choices())
                .build();
        StateTimes times = new StateTimes(0);

        times.see(released, 100, Instant.EPOCH.plusNanos(30));

        assertThat(times.placedSince("front")).isEqualTo(70);
    }

    @Test
    void measuresHowLongBothCopiesRan() {
        startMoveToB();
        stage.pass(Duration.ofSeconds(7));
        stage.lasts("front", "b");
        assertThat(seconds(stage)).isNull();

        stage.pass(stage.drainGrace());

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving");
        assertThat(seconds(stage))
                .isEqualTo(7 + stage.steadyFor().plus(stage.drainGrace()).toSeconds());
    }

    @Test
    void failoverKeepsTheLastMeasurement() {
        startMoveToB();
        stage.settle();
        Long measured = seconds(stage);

        stage.silence("b");
        stage.pass(Duration.ofSeconds(7));
        stage.settle();

        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(seconds(stage)).isNotNull().isEqualTo(measured);
    }

    @Test
    void measuresNothingWhenTheOldClusterIsLost() {
        startMoveToB();

        stage.silence("a");
        stage.settle();

        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Serving);
        assertThat(seconds(stage)).isNull();
    }

    @Test
    void measuresNothingWhenTheMoveFails() {
        startMoveToB();

        stage.says("front", "b", CopyCondition.Failed);
        stage.settle();

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(seconds(stage)).isNull();
    }

    /** The next lead waits out steadiness and grace anew. */
    @Test
    void measuresNothingAcrossAChangeOfLead() {
        startMoveToB();

        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofSeconds(2));
        next.settle();

        assertThat(next.states()).containsExactly("front@b:Serving");
        assertThat(seconds(next)).isNull();
    }

    private void startMoveToB() {
        stage.pass(Duration.ofSeconds(COOLDOWN_SECONDS));
        stage.sheet("front b=0.9 a=0.5");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    private static @Nullable Long seconds(LeadFixture lead) {
        Placement placement = PlacementRenderer.of(LeadFixture.APP.component("front"), lead.decision());
        return Objects.requireNonNull(placement).moveSeconds();
    }
}
