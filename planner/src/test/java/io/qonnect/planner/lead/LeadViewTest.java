package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadView.ComponentState;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeadViewTest {
    private final LeadFixture stage = new LeadFixture();

    private @Nullable ComponentState front() {
        return stage.core.view().components(LeadFixture.APP).get("front");
    }

    @Test
    void followsComponentFromWishToFault() {
        stage.cluster("a");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        assertThat(front()).isEqualTo(ComponentState.Undecided);

        stage.sheet("front a=0.9");
        assertThat(front()).isEqualTo(ComponentState.NotServing);

        stage.settle();
        assertThat(front()).isEqualTo(ComponentState.AsWished);

        stage.saysAt("front", "a", stage.the("front", "a").stamp(), CopyCondition.Progressing);
        assertThat(front()).isEqualTo(ComponentState.NotAvailable);
    }

    @Test
    void countsAMoveAsDoneOnceTheNewCopyServes() {
        stage.cluster("a");
        stage.cluster("b");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(front()).isEqualTo(ComponentState.NotServing);
        stage.lasts("front", "b");
        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Serving");
        assertThat(front()).isEqualTo(ComponentState.AsWished);
    }

    @Test
    void tellsPendingFromLost() {
        List.of("a", "b", "c").forEach(stage::cluster);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.silence("a");
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Stranded);
        assertThat(front()).isEqualTo(ComponentState.NotServing);
        stage.declare("b", ClusterRegistration::asDraining);
        stage.drain();
        assertThat(front()).isEqualTo(ComponentState.Pending);
    }

    @Test
    void omitsDeletedApplication() {
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        assertThat(stage.core.view().components(LeadFixture.APP)).isEmpty();
    }
}
