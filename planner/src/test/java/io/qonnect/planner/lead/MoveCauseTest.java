package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.render.PlacementRenderer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the cause that a placement gives for the last move of its component. */
class MoveCauseTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        List.of("a", "b", "c").forEach(lead::cluster);
        lead.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(0), 1));
        lead.sheet("front a=0.9 b=0.5 c=0.4");
        lead.settle();
    }

    @Test
    void betterScoreIsAGainAlsoForTheNextLead() {
        assertThat(cause(lead)).as("the first placement").isNull();
        lead.sheet("front b=0.9 a=0.5");

        LeadFixture next = new LeadFixture(lead);
        next.pass(Duration.ofSeconds(2));

        assertMovedToB(next, MoveCause.Gain);
    }

    @Test
    void lostClusterIsAFailover() {
        lead.silence("a");
        assertMovedToB(lead, MoveCause.Failover);
    }

    @Test
    void failoverStaysOneWhenItsFirstTargetFails() {
        lead.sheet("front a=0.9 c=0.5 b=0.4");
        lead.silence("a");
        lead.says("front", "c", CopyCondition.Failed);
        assertMovedToB(lead, MoveCause.Failover);
    }

    @Test
    void drainedClusterIsADrain() {
        lead.declare("a", ClusterRegistration::asDraining);
        assertMovedToB(lead, MoveCause.Drain);
    }

    @Test
    void removedClusterIsADrain() {
        lead.remove("a");
        assertMovedToB(lead, MoveCause.Drain);
    }

    @Test
    void brokenConstraintForcesAMove() {
        lead.sheet("front b=0.5 a=ConstraintViolated");
        assertMovedToB(lead, MoveCause.Other);
    }

    @Test
    void newWishThatRulesTheClusterOutForcesAMove() {
        lead.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        lead.sheet("front b=0.5 a=NotInAffinity");
        assertMovedToB(lead, MoveCause.Wish);
    }

    @Test
    void newWishThatOnlyPrefersAnotherClusterIsAGain() {
        lead.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        lead.sheet("front b=0.9 a=0.5");
        assertMovedToB(lead, MoveCause.Gain);
    }

    @Test
    void missedServiceLevelForcesAMove() {
        ServiceLevelFixture slow = new ServiceLevelFixture();
        slow.publish(ServiceLevelFixture.wish(ServiceLevelFixture.front()), 1, ServiceLevelFixture.SHEET);
        slow.window(450);
        assertMovedToB(slow.lead, MoveCause.ServiceLevel);
    }

    private static void assertMovedToB(LeadFixture lead, MoveCause cause) {
        lead.settle();
        assertThat(lead.state("front", "b")).isEqualTo(CopyState.Serving);
        assertThat(cause(lead)).isEqualTo(cause);
    }

    private static @Nullable MoveCause cause(LeadFixture lead) {
        return Objects.requireNonNull(PlacementRenderer.of(LeadFixture.APP.component("front"), lead.decision()))
                .moveCause();
    }
}
