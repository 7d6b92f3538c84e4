package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.PaperTestbed.Kind;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Tests moves to better offers while the wish stays unchanged, using the sheets that Score computes. */
class OfferTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        lead.cluster("a");
        lead.cluster("b");
        lead.cluster("c");
    }

    /** With these algorithms, the better of two clusters scores 1 and the other 0, however small the difference. */
    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"UNKNOWN", "Proportional"})
    void staysForGainBelowThreshold(RankingAlgorithm algorithm) {
        lead.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 1));
        lead.score(with("a", 2.4043), with("b", 3));
        lead.settle();

        lead.score(with("a", 2.4043), with("b", 2.4042));
        lead.score(with("a", 2.4043), with("b", 2.29));
        assertThat(lead.states()).containsExactly("front@a:Serving");

        lead.score(with("a", 2.4043), with("b", 2.28));
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().trigger())
                .hasToString("DecisionTrigger[type=BetterOffer, detail=b is better than a, for a gain of 5.2 %]");
    }

    @Test
    void movesNewWishOnlyForEnoughGainIfScoresAreProportional() {
        lead.wish(ShopWishes.wish(ShopWishes.one().algorithm(RankingAlgorithm.Proportional), 1));
        lead.score(with("a", 2.4043), with("b", 3));
        lead.settle();

        lead.wish(ShopWishes.wish(ShopWishes.one().algorithm(RankingAlgorithm.Proportional), 2));
        lead.score(with("a", 2.4043), with("b", 2.29));
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");

        lead.score(with("a", 2.4043), with("b", 2.28));
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"UNKNOWN", "Proportional"})
    void movesNewWishToBestClusterForAnyGain(RankingAlgorithm algorithm) {
        lead.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 1));
        lead.score(with("a", 2.4043), with("b", 3));
        lead.settle();

        lead.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 2));
        lead.score(with("a", 2.4043), with("b", 2.4042));
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    /**
     * Cluster b ranks first because it is slightly better in both objectives, but a move to b gains almost nothing. The
     * component must move to c, which gains enough.
     */
    @Test
    void movesToFirstClusterThatGainsEnough() {
        lead.wish(ShopWishes.wish(ShopWishes.one().weight(Objective.energy, 0.5).weight(Objective.cost, 0.5), 1));
        lead.score(with("a", 2.4, 1));
        lead.settle();

        lead.score(with("a", 2.4, 1), with("b", 2.39, 0.99), with("c", 2.4, 0.4));

        assertThat(lead.states()).containsExactly("front@a:Serving", "front@c:Preparing");
    }

    @Test
    void movesToMeetPreferredLimit() {
        lead.wish(ShopWishes.wish(ShopWishes.one().preferred("cost.node", Constraint.Op.lte, 2, "2 EUR/h"), 1));
        lead.score(with("a", 2, 1), with("b", 3, 1));
        lead.settle();

        lead.score(with("a", 2, 3), with("b", 3, 1));
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().trigger())
                .hasToString("DecisionTrigger[type=BetterOffer, detail=b breaks fewer preferred limits than a]");
        lead.settle();

        lead.score(with("a", 2, 3), with("b", 3, 1));
        assertThat(lead.states()).containsExactly("front@b:Serving");
        lead.score(with("a", 2, 3), with("b", 3, 3));
        assertThat(lead.states()).containsExactly("front@a:Preparing", "front@b:Serving");
    }

    /**
     * The lead plans again from the reduced score sheet. That sheet must still show that the gain is too small for a
     * move.
     */
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "UNKNOWN")
    void staysForSmallGainWhenPlannedAgain(RankingAlgorithm algorithm) {
        lead.cluster("d");
        lead.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 1));
        lead.score(with("a", 2.4));
        lead.settle();
        lead.score(with("a", 2.4), with("b", 2.39), with("c", 2.38), with("d", 2.37));

        lead.register("a", "10.0.0.1", false);
        lead.drain();

        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    private static ClusterProfile with(String cluster, double watts) {
        return with(cluster, watts, 1);
    }

    private static ClusterProfile with(String cluster, double watts, double price) {
        ClusterProfile like = PaperTestbed.profile(Tier.edge, Kind.energy);
        Map<String, Fact> facts = new TreeMap<>(like.facts());
        facts.put(
                Metric.POWER.id(),
                Fact.builder(watts, "W", FactState.Fresh, "label").build());
        facts.put(
                Metric.COST.id(),
                Fact.builder(price, "EUR/h", FactState.Fresh, "label").build());
        return ClusterProfile.builder(cluster)
                .registered(true)
                .tier(Tier.edge)
                .ready(true)
                .facts(facts)
                .capacity(like.capacity())
                .incarnation(like.incarnation())
                .sequence(like.sequence())
                .build();
    }
}
