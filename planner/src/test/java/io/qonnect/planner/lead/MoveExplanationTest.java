package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a move is explained against the cluster that it left. */
class MoveExplanationTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        List.of("a", "b", "c").forEach(lead::cluster);
        lead.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(0), 1));
        lead.sheet("front a=0.9 b=0.5 c=0.4");
        lead.settle();
    }

    @Test
    void moveForGainIsNotComparedWithTheRunnerUp() {
        lead.sheet("front b=0.9 c=0.8 a=0.2");

        assertThat(why())
                .startsWith("front -> b: it scores higher than a.", "Next best: c, with a score of 0.80 against 0.90.");
        assertThat(lead.events).extracting(Event::message).contains("front -> b: it scores higher than a.");
    }

    @Test
    void failoverNamesTheLostClusterBeforeTheChoice() {
        lead.silence("a");

        assertThat(why()).startsWith("front -> b: it moves because a is lost.", "Why b: it scores higher than c.");
    }

    @Test
    void drainNamesTheDrainedCluster() {
        lead.declare("a", ClusterRegistration::asDraining);

        assertThat(why()).startsWith("front -> b: it moves because a is being drained.");
    }

    @Test
    void brokenConstraintIsTheReason() {
        lead.sheet("front b=0.5 a=ConstraintViolated");

        assertThat(why().get(0)).startsWith("front -> b: it cannot stay in a: ");
        assertThat(why()).contains("Ruled out: 1 cluster breaks a constraint.");
    }

    @Test
    void secondTargetNamesTheOneThatFailed() {
        lead.silence("a");
        lead.says("front", "b", CopyCondition.Failed);

        assertThat(why()).startsWith("front -> c: it moves because it failed in b.");
    }

    @Test
    void leadOfANewVersionDoesNotDecideForItsWordsAlone() {
        lead.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        lead.sheet("front a=TierMismatch b=TierMismatch c=Cordoned");
        Decision last = lead.decision();
        PendingComponent now = last.pending().get(0);
        PendingComponent released =
                new PendingComponent("front", now.reasons(), "3 rejected: 2 TierMismatch, 1 Cordoned", 0, null);
        lead.log.set(
                lead.log.lastIndexOf(last),
                new DecisionBuilder().from(last).pending(List.of(released)).build());

        LeadFixture next = new LeadFixture(lead);
        next.pass(Duration.ofSeconds(2));

        assertThat(next.decision().stamp()).isEqualTo(last.stamp());
        assertThat(next.decision().pending()).containsExactly(released);

        next.sheet("front a=TierMismatch b=Cordoned c=Cordoned");

        assertThat(next.decision().pending())
                .singleElement()
                .extracting(PendingComponent::wording)
                .isEqualTo(PendingComponent.WORDING);
    }

    private List<String> why() {
        return Objects.requireNonNull(lead.decision().choice("front")).why();
    }
}
