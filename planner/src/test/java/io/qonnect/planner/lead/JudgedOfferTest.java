package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the lead makes only the moves that Score offers, if Score has evaluated the moves of a component. */
class JudgedOfferTest {

    private final LeadFixture lead = new LeadFixture();
    private long profileOffset = 100;

    @BeforeEach
    void runsInA() {
        List.of("a", "b", "c").forEach(lead::cluster);
        lead.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(0), 1));
        lead.sheet("front a=0.9 b=0.5 c=0.1");
        lead.settle();
    }

    private void offers(String from, String... clusters) {
        List<CandidateCluster> candidates = List.of(
                TestRecords.candidate("b", 1, 0, List.of()),
                TestRecords.candidate("c", 0.5, 0, List.of()),
                TestRecords.candidate("a", 0.5, 0, List.of()));
        MoveProposals offers = new MoveProposals(
                from,
                Stream.of(clusters)
                        .map(cluster -> new MoveProposals.Offer(cluster, 40, null, null))
                        .toList(),
                null);
        sheet(1, candidates, offers);
    }

    private void sheet(long generation, List<CandidateCluster> candidates, MoveProposals offers) {
        ComponentScores scores =
                new ComponentScores("front", candidates, 3, Map.of(), List.of(), offers, List.of(), null);
        lead.give(new LeadInput.SheetRead(TestRecords.sheet(
                LeadFixture.APP, generation, ++profileOffset, RankingAlgorithm.Borda, false, List.of(scores))));
        lead.drain();
    }

    @Test
    void staysWithoutAnOfferFromItsCluster() {
        offers("a");
        offers("c", "b");
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void takesTheFirstOfferAlsoInATie() {
        offers("a", "c", "b");
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@c:Preparing");
        assertThat(lead.decision().choices().get(0).why())
                .contains(
                        "front -> c: it is better than a, for a gain of 40.0 %.",
                        "Worth a move: c is better than a, for a gain of 40.0 %.");
    }

    @Test
    void passesOverAnOfferThatIsClosed() {
        lead.declare("c", ClusterRegistration::asCordoned);
        offers("a", "c", "b");
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    /** A changed application moves by its scores, so a proposal of Score is no reason for the move. */
    @ParameterizedTest
    @MethodSource("proposals")
    void explainsTheMoveOfAChangedApplicationByItsScores(MoveProposals proposals) {
        lead.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        sheet(
                2,
                List.of(TestRecords.candidate("b", 1, 0, List.of()), TestRecords.candidate("a", 0.5, 0, List.of())),
                proposals);

        assertThat(lead.states()).contains("front@b:Preparing");
        assertThat(lead.decision().choices().get(0).why())
                .contains("Worth a move: b is better than a.")
                .noneMatch(sentence -> sentence.contains("40.0 %"));
    }

    static Stream<MoveProposals> proposals() {
        return Stream.of(
                new MoveProposals("a", List.of(new MoveProposals.Offer("b", 40, null, null)), null),
                new MoveProposals(
                        "a",
                        List.of(
                                new MoveProposals.Offer("c", 60, null, null),
                                new MoveProposals.Offer("b", 40, null, null)),
                        null),
                new MoveProposals("a", List.of(new MoveProposals.Offer("b", 40, "moving 1 GiB", null)), null));
    }
}
