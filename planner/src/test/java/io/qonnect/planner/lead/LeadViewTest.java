package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadView.ComponentState;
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
    void omitsDeletedApplication() {
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        assertThat(stage.core.view().components(LeadFixture.APP)).isEmpty();
    }
}
