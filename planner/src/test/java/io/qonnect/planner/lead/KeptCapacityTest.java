package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that capacity stays reserved for an exclusive component that a watchdog stopped while its cluster was silent.
 * The node reports no longer include the component, but the component will start there again. Meanwhile, another
 * application waits for capacity.
 */
class KeptCapacityTest {
    private static final AppKey SECOND = AppKey.parse("second");

    private final LeadFixture lead = new LeadFixture();

    private Stamp runs(long cpuMillis) {
        Resources node = node(cpuMillis);
        lead.cluster("a", node);
        lead.watch(4_000, "a");
        lead.wish(ShopWishes.wish(ShopWishes.one(cpuMillis).exclusive(), 1));
        lead.sheet("front a=0.9");
        lead.settle();
        lead.node("a", node, new Resources(cpuMillis, 0, 0, 1));
        return lead.the("front", "a").stamp();
    }

    private static Resources node(long cpuMillis) {
        return new Resources(cpuMillis + 50, 1L << 30, 0, 10);
    }

    private void anotherWaits() {
        lead.give(new LeadInput.WishRead(0, ShopWishes.one(100).wish(SECOND, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(SECOND, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        lead.drain();
        assertThat(copies(SECOND)).isEmpty();
    }

    private void returnsWithout(Stamp stopped, long cpuMillis) {
        lead.silence("a");
        lead.pass(Duration.ofSeconds(20));
        lead.heal("a");
        lead.saysAt("front", "a", stopped, CopyCondition.Fenced);
        lead.node("a", node(cpuMillis), Resources.ZERO);
        lead.pass(Duration.ofSeconds(10));
    }

    private List<Copy> copies(AppKey key) {
        return lead.log.stream()
                .filter(d -> key.equals(d.application()))
                .reduce((a, b) -> b)
                .orElseThrow()
                .copies();
    }

    @Test
    void isNotGivenToWaitingApplication() {
        Stamp stopped = runs(100);
        anotherWaits();

        returnsWithout(stopped, 100);

        assertThat(copies(SECOND)).isEmpty();
        assertThat(copies(LeadFixture.APP))
                .singleElement()
                .satisfies(c -> assertThat(c.stamp()).isGreaterThan(stopped));
    }

    /**
     * The earlier, larger request must stay reserved until the cluster has applied the smaller request. Until then, a
     * newer wish may use the earlier capacity again without a check.
     */
    @Test
    void keepsOldRequestUntilClusterAppliesSmallerOne() {
        Stamp stopped = runs(300);
        lead.wish(ShopWishes.wish(ShopWishes.one(100).exclusive(), 2));
        lead.sheet("front a=0.9");
        assertThat(lead.the("front", "a").request().cpuMillis()).isEqualTo(100);
        anotherWaits();

        returnsWithout(stopped, 300);

        assertThat(copies(SECOND)).isEmpty();
    }

    @Test
    void isNotExceededByTheNewestWishInAClusterThatReturns() {
        Stamp stopped = runs(100);
        lead.cluster("b");
        lead.cluster("c");
        lead.hush("a");
        lead.wish(ShopWishes.wish(ShopWishes.one(90).exclusive(), 2));
        lead.sheet("front a=0.9");
        lead.silence("a");
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        lead.wish(ShopWishes.wish(ShopWishes.one(300).exclusive(), 3));
        lead.sheet("front a=0.9");

        lead.heal("a");
        lead.saysAt("front", "a", stopped, CopyCondition.Fenced);
        lead.pass(Duration.ofSeconds(1));

        assertThat(lead.the("front", "a").request().cpuMillis()).isEqualTo(90);
    }

    /**
     * The reservation in the target cluster must follow the newest wish, because a lead may read a decision either
     * before or after that wish.
     */
    @Test
    void isReservedForTheNewestWishOfAComponentThatStopsElsewhereFirst() {
        runs(100);
        lead.cluster("b", node(300));
        lead.watch(4_000, "b");
        lead.wish(ShopWishes.wish(ShopWishes.one(100).exclusive(), 2));
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Retired");

        lead.wish(ShopWishes.wish(ShopWishes.one(300).exclusive(), 3));
        lead.give(new LeadInput.WishRead(0, ShopWishes.one(100).wish(SECOND, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("b", 0.9, 0, List.of())), 1, Map.of(), List.of());
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(SECOND, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        lead.drain();

        assertThat(copies(SECOND)).isEmpty();
    }
}
