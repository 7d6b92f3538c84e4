package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a pod that waits forever: the only cluster has enough capacity in total, but none of its nodes can take the
 * pod.
 */
class StuckPodTest {
    private static final AppKey OTHER = AppKey.parse("other");

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void addClusterThatCannotSchedule() {
        lead.cluster("a", new Resources(1_000, 1L << 30, 0, 10));
        lead.wish(ShopWishes.wish(ShopWishes.one(800), 1));
        lead.sheet("front a=0.9");
        lead.says("front", "a", CopyCondition.Progressing);
    }

    private void another() {
        lead.give(new LeadInput.WishRead(0, ShopWishes.one(500).wish(OTHER, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(OTHER, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        lead.drain();
    }

    private boolean isOtherPlaced() {
        return lead.log.stream()
                .filter(d -> OTHER.equals(d.application()))
                .anyMatch(d -> !d.copies().isEmpty());
    }

    @Test
    void releasesCapacityAfterDeadline() {
        another();
        assertThat(isOtherPlaced()).as("while the first may still start").isFalse();
        lead.pass(lead.progressDeadline().multipliedBy(2));
        assertThat(lead.log.stream().anyMatch(d -> !d.failures().isEmpty())).isTrue();
        assertThat(isOtherPlaced()).as("once it failed to start").isTrue();
    }

    @Test
    void reservesNothingForStuckPodAfterStart() {
        lead.pass(lead.progressDeadline().multipliedBy(2));
        LeadFixture next = new LeadFixture(lead);
        next.pass(lead.suspectedAfter());
        next.give(new LeadInput.WishRead(0, ShopWishes.one(500).wish(OTHER, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        next.give(new LeadInput.SheetRead(
                TestRecords.sheet(OTHER, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        next.drain();
        assertThat(next.log.stream()
                        .filter(d -> OTHER.equals(d.application()))
                        .anyMatch(d -> !d.copies().isEmpty()))
                .isTrue();
    }
}
