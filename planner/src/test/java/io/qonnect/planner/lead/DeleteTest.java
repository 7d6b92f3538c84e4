package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeleteTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        lead.cluster("a");
        lead.cluster("b");
        lead.cluster("c");
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.settle();
    }

    private void delete() {
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.drain();
    }

    @Test
    void dropsEachRetiredCopyOnceGone() {
        delete();
        assertThat(lead.states()).containsExactly("back@a:Retired", "front@a:Retired");
        assertThat(lead.the("back", "a").reason()).isEqualTo("the application was deleted");
        assertThat(lead.the("back", "a").permanent()).isTrue();

        lead.says("back", "a", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("front@a:Retired");
        lead.says("front", "a", CopyCondition.Gone);

        assertThat(lead.decision().deleted()).isTrue();
        assertThat(lead.decision().copies()).isEmpty();
        assertThat(lead.core.decisionLog().decisions()).isEmpty();
        assertThat(lead.eventCodes()).contains("DeleteStarted", "Deleted");
    }

    @Test
    void ignoresGoneReportBelowRetirementStamp() {
        var serving = lead.the("back", "a").stamp();
        delete();
        lead.saysAt("back", "a", serving, CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("back@a:Retired", "front@a:Retired");
    }

    @Test
    void keepsRetirementOnLostCluster() {
        lead.silence("a");
        lead.says("back", "b", CopyCondition.Available);
        lead.says("front", "b", CopyCondition.Available);
        delete();
        lead.says("back", "b", CopyCondition.Gone);
        lead.says("front", "b", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("back@a:Retired", "front@a:Retired");

        lead.heal("a");
        lead.says("back", "a", CopyCondition.Gone);
        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.core.decisionLog().decisions()).isEmpty();
    }

    @Test
    void restartsWithNewStampWhenRecreated() {
        delete();
        var retired = lead.the("back", "a").stamp();
        lead.says("front", "a", CopyCondition.Gone);
        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(lead.states()).containsExactly("back@a:Preparing", "front@a:Preparing");
        assertThat(lead.the("back", "a").stamp()).isGreaterThan(retired);
        assertThat(lead.the("back", "a").permanent()).isFalse();
        lead.settle();
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void keepsRetirementWhenRecreatedElsewhere() {
        delete();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front b=0.9", "back b=0.9");

        assertThat(lead.states())
                .containsExactly("back@a:Retired", "back@b:Preparing", "front@a:Retired", "front@b:Preparing");
        assertThat(lead.decision().deleted()).isFalse();
    }

    @Test
    void retiresComponentRemovedFromWish() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front a=0.9");

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Retired);
        assertThat(lead.the("back", "a").reason()).isEqualTo("the spec does not name back any more");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void ignoresOlderWishAfterDelete() {
        delete();
        lead.settle();
        int decisions = lead.log.size();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9", "back a=0.9");
        assertThat(lead.log).hasSize(decisions);
    }

    @Test
    void makesNoDecisionForDeleteWithoutCopies() {
        LeadFixture fresh = new LeadFixture();
        fresh.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        fresh.drain();
        assertThat(fresh.log).hasSize(1);
    }
}
