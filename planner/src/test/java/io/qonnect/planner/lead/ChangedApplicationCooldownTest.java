package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a changed application waits for its cooldown if the better cluster was unavailable at the change. */
class ChangedApplicationCooldownTest {
    private static final int COOLDOWN_SECONDS = 120;

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        List.of("a", "b", "c").forEach(lead::cluster);
        lead.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(COOLDOWN_SECONDS), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
    }

    @Test
    void waitsIfTheHeartbeatsWereLate() {
        lead.hush("b");
        lead.pass(lead.suspectedAfter().plusMillis(100));
        assertThat(lead.eventCodes()).contains("ClusterSuspected").doesNotContain("ClusterLost");
        changeToPreferB();
        lead.unhush("b");

        assertMovesOnlyAfterCooldown();
    }

    @Test
    void waitsIfTheClusterWasLost() {
        lead.silence("b");
        assertThat(lead.eventCodes()).contains("ClusterLost");
        changeToPreferB();
        lead.heal("b");

        assertMovesOnlyAfterCooldown();
    }

    @Test
    void waitsIfTheClusterWasCordoned() {
        lead.declare("b", ClusterRegistration::asCordoned);
        changeToPreferB();
        lead.declare("b", ClusterRegistration::asOpen);

        assertMovesOnlyAfterCooldown();
    }

    private void changeToPreferB() {
        lead.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(COOLDOWN_SECONDS), 2));
        lead.sheet("front b=0.9 a=0.5");
    }

    private void assertMovesOnlyAfterCooldown() {
        lead.settle();
        lead.pass(Duration.ofSeconds(COOLDOWN_SECONDS / 2));
        assertThat(lead.states()).containsExactly("front@a:Serving");

        lead.pass(Duration.ofSeconds(COOLDOWN_SECONDS / 2));
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().trigger()).hasFieldOrPropertyWithValue("type", "BetterOffer");
    }
}
