package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests rescore requests. A real sheet lists only the best clusters; the sheets in these tests list only one cluster.
 */
class RescoreTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void addThreeClustersWithWatchdogOnLast() {
        lead.cluster("a");
        lead.cluster("b");
        lead.cluster("c");
        lead.watch(4_000, "c");
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
    }

    private void listed(String cluster, int feasible, Map<String, Integer> reasons) {
        listed(lead, cluster, feasible, reasons);
    }

    static void listed(LeadFixture lead, String cluster, int feasible, Map<String, Integer> reasons) {
        lead.give(new LeadInput.SheetRead(sheet(lead, cluster, feasible, reasons)));
        lead.drain();
    }

    /** Returns a sheet of one component that lists one of its feasible clusters. */
    static ScoreSheet sheet(LeadFixture lead, String cluster, int feasible, Map<String, Integer> reasons) {
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate(cluster, 0.5, 0, List.of())), feasible, reasons, List.of());
        return TestRecords.sheet(LeadFixture.APP, lead.generation(), 7, RankingAlgorithm.Borda, false, List.of(scores));
    }

    private List<List<String>> asked() {
        return asked(lead);
    }

    private static List<List<String>> asked(LeadFixture lead) {
        return lead.rescores.stream()
                .map(r -> r.full().getOrDefault("front", List.of()))
                .toList();
    }

    @Test
    void requestsOtherCandidatesUntilOneFits() {
        listed("a", 3, Map.of());
        assertThat(asked()).containsExactly(List.of("a"));
        listed("b", 2, Map.of("PassedOver", 1));
        assertThat(asked()).containsExactly(List.of("a"), List.of("a", "b"));
        assertThat(lead.decision().pending().get(0).reasons()).isEqualTo(Map.of("NoWatchdog", 2));
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("front fits nowhere now: 2 clusters have no watchdog that can stop it.");

        listed("c", 1, Map.of("PassedOver", 2));
        assertThat(lead.states()).containsExactly("front@c:Preparing");
    }

    @Test
    void requestsClusterAgainWhenItFits() {
        lead.unwatch("c");
        listed("a", 3, Map.of());
        listed("b", 2, Map.of("PassedOver", 1));
        listed("c", 1, Map.of("PassedOver", 2));
        assertThat(asked()).hasSize(2);

        lead.watch(4_000, "a");
        lead.drain();
        assertThat(asked()).hasSize(3).endsWith(List.of("b", "c"));
    }

    /**
     * The leader that asked Score to omit clusters has died. The next leader must ask Score to list the omitted
     * clusters again.
     */
    @Test
    void requestsOmittedClustersUnderNextLeader() {
        lead.unwatch("c");
        listed("a", 3, Map.of());
        listed("b", 2, Map.of("PassedOver", 1));
        listed("c", 1, Map.of("PassedOver", 2));
        lead.watch(4_000, "a");

        LeadFixture next = new LeadFixture(lead);
        next.pass(Duration.ofSeconds(1));
        assertThat(asked(next)).containsExactly(List.of("c"));

        listed(next, "a", 2, Map.of("PassedOver", 1));
        assertThat(next.states()).containsExactly("front@a:Preparing");
    }

    @Test
    void doesNotRequestWhatNextSheetContains() {
        lead.watch(4_000, "a");
        lead.register("a", null, true);
        listed("a", 3, Map.of());
        assertThat(lead.states()).isEmpty();
        assertThat(asked()).isEmpty();
    }
}
