package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a component stays where the quota of its tenant refuses pods, as every cluster would refuse them. */
class TenantQuotaRefusalTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void placeInA() {
        Stream.of("a", "b", "c").forEach(lead::cluster);
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5 c=0.4");
    }

    private void refuseIn(String cluster) {
        lead.says("front", cluster, CopyCondition.Progressing, ComponentReport.TENANT_QUOTA, "a pod is missing");
        lead.pass(lead.startDeadline().multipliedBy(4));
    }

    @Test
    void keepsAStartingCopy() {
        refuseIn("a");
        assertThat(lead.states()).containsExactly("front@a:Preparing");

        lead.says("front", "a", CopyCondition.Available);
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void keepsAServingCopy() {
        lead.settle();
        refuseIn("a");
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void triesNoThirdClusterAfterARefusedMove() {
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front b=0.9 c=0.8 a=0.1");
        refuseIn("b");
        assertThat(lead.states()).contains("front@a:Serving").noneMatch(state -> state.contains("@c"));
    }

    @Test
    void failsOverFromTheClusterThatRefused() {
        refuseIn("a");
        lead.silence("a");
        lead.pass(Duration.ofSeconds(20));
        assertThat(lead.states()).contains("front@b:Preparing");
    }

    @Test
    void failsOverAgainWhenTheReplacementWasRefused() {
        lead.settle();
        lead.silence("a");
        lead.pass(Duration.ofSeconds(20));
        refuseIn("b");
        assertThat(lead.states()).contains("front@b:Preparing").noneMatch(state -> state.contains("@c"));

        lead.silence("b");
        lead.pass(Duration.ofSeconds(20));
        assertThat(lead.states()).contains("front@c:Preparing");
    }
}
