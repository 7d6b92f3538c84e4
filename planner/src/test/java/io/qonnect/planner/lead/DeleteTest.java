package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeleteTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void placedOnA() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
    }

    private void delete() {
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        stage.drain();
    }

    @Test
    void dropsEachRetiredCopyOnceGone() {
        delete();
        assertThat(stage.states()).containsExactly("back@a:Retired", "front@a:Retired");
        assertThat(stage.the("back", "a").reason()).isEqualTo("the application was deleted");
        assertThat(stage.the("back", "a").forGood()).isTrue();

        stage.says("back", "a", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("front@a:Retired");
        stage.says("front", "a", CopyCondition.Gone);

        assertThat(stage.decision().deleted()).isTrue();
        assertThat(stage.decision().copies()).isEmpty();
        assertThat(stage.core.fold().decisions()).isEmpty();
        assertThat(stage.eventCodes()).contains("DeleteStarted", "Deleted");
    }

    @Test
    void ignoresGoneReportBelowRetirementStamp() {
        var serving = stage.the("back", "a").stamp();
        delete();
        stage.saysAt("back", "a", serving, CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("back@a:Retired", "front@a:Retired");
    }

    @Test
    void keepsRetirementOnLostCluster() {
        stage.silence("a");
        stage.says("back", "b", CopyCondition.Available);
        stage.says("front", "b", CopyCondition.Available);
        delete();
        stage.says("back", "b", CopyCondition.Gone);
        stage.says("front", "b", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("back@a:Retired", "front@a:Retired");

        stage.heal("a");
        stage.says("back", "a", CopyCondition.Gone);
        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.core.fold().decisions()).isEmpty();
    }

    @Test
    void restartsWithNewStampWhenRecreated() {
        delete();
        var retired = stage.the("back", "a").stamp();
        stage.says("front", "a", CopyCondition.Gone);
        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(stage.states()).containsExactly("back@a:Preparing", "front@a:Preparing");
        assertThat(stage.the("back", "a").stamp()).isGreaterThan(retired);
        assertThat(stage.the("back", "a").forGood()).isFalse();
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void keepsRetirementWhenRecreatedElsewhere() {
        delete();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front b=0.9", "back b=0.9");

        assertThat(stage.states())
                .containsExactly("back@a:Retired", "back@b:Preparing", "front@a:Retired", "front@b:Preparing");
        assertThat(stage.decision().deleted()).isFalse();
    }

    @Test
    void retiresComponentRemovedFromWish() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front a=0.9");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Retired);
        assertThat(stage.the("back", "a").reason()).isEqualTo("the wish does not name back any more");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void ignoresOlderWishAfterDelete() {
        delete();
        stage.settle();
        int decisions = stage.log.size();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back a=0.9");
        assertThat(stage.log).hasSize(decisions);
    }

    @Test
    void makesNoDecisionForDeleteWithoutCopies() {
        LeadFixture fresh = new LeadFixture();
        fresh.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        fresh.drain();
        assertThat(fresh.log).hasSize(1);
    }
}
