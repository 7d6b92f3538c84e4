package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Algorithm;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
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

/** Better offers within one wish, from the sheets that Score computes. */
class OfferTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
    }

    /** The better one of two clusters scores 1 and the other 0, however small the difference. */
    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"UNKNOWN", "Proportional"})
    void staysForGainBelowThreshold(Algorithm algorithm) {
        stage.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 1));
        stage.score(with("a", 2.4043), with("b", 3));
        stage.settle();

        stage.score(with("a", 2.4043), with("b", 2.4042));
        stage.score(with("a", 2.4043), with("b", 2.29));
        assertThat(stage.states()).containsExactly("front@a:Serving");

        stage.score(with("a", 2.4043), with("b", 2.28));
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(stage.decision().trigger())
                .hasToString(
                        "Trigger[type=BetterOffer, detail=b scores 1.000 against 0.000 of a, for a gain of 5.2 %]");
    }

    @Test
    void movesNewWishOnlyForEnoughGainIfScoresAreProportional() {
        stage.wish(ShopWishes.wish(ShopWishes.one().algorithm(Algorithm.Proportional), 1));
        stage.score(with("a", 2.4043), with("b", 3));
        stage.settle();

        stage.wish(ShopWishes.wish(ShopWishes.one().algorithm(Algorithm.Proportional), 2));
        stage.score(with("a", 2.4043), with("b", 2.29));
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");

        stage.score(with("a", 2.4043), with("b", 2.28));
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"UNKNOWN", "Proportional"})
    void movesNewWishToBestClusterForAnyGain(Algorithm algorithm) {
        stage.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 1));
        stage.score(with("a", 2.4043), with("b", 3));
        stage.settle();

        stage.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 2));
        stage.score(with("a", 2.4043), with("b", 2.4042));
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    /** By rank b is the best, because it is slightly better in both objectives, but gains almost nothing. */
    @Test
    void movesToFirstClusterThatGainsEnough() {
        stage.wish(
                ShopWishes.wish(ShopWishes.one().weight(Objective.energy, 0.5).weight(Objective.cost, 0.5), 1));
        stage.score(with("a", 2.4, 1));
        stage.settle();

        stage.score(with("a", 2.4, 1), with("b", 2.39, 0.99), with("c", 2.4, 0.4));

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@c:Preparing");
    }

    @Test
    void movesToMeetPreferredLimit() {
        stage.wish(ShopWishes.wish(ShopWishes.one().preferred("cost.node", Constraint.Op.lte, 2, "2 EUR/h"), 1));
        stage.score(with("a", 2, 1), with("b", 3, 1));
        stage.settle();

        stage.score(with("a", 2, 3), with("b", 3, 1));
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(stage.decision().trigger())
                .hasToString("Trigger[type=BetterOffer, detail=b breaks 0 of the preferred limits, and a 1]");
        stage.settle();

        stage.score(with("a", 2, 3), with("b", 3, 1));
        assertThat(stage.states()).containsExactly("front@b:Serving");
        stage.score(with("a", 2, 3), with("b", 3, 3));
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
    }

    /** The reduced sheet must still show the gain. */
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "UNKNOWN")
    void staysForSmallGainWhenPlannedAgain(Algorithm algorithm) {
        stage.cluster("d");
        stage.wish(ShopWishes.wish(ShopWishes.one().algorithm(algorithm), 1));
        stage.score(with("a", 2.4));
        stage.settle();
        stage.score(with("a", 2.4), with("b", 2.39), with("c", 2.38), with("d", 2.37));

        stage.register("a", "10.0.0.1", false);
        stage.drain();

        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    private static ClusterProfile with(String cluster, double watts) {
        return with(cluster, watts, 1);
    }

    private static ClusterProfile with(String cluster, double watts, double price) {
        ClusterProfile like = PaperTestbed.profile(Tier.edge, Kind.energy);
        Map<String, Fact> facts = new TreeMap<>(like.facts());
        facts.put(Metric.POWER.id(), new Fact(watts, "W", FactState.Fresh, "label", null, null));
        facts.put(Metric.COST.id(), new Fact(price, "EUR/h", FactState.Fresh, "label", null, null));
        return new ClusterProfile(
                cluster,
                true,
                Tier.edge,
                null,
                null,
                Map.of(),
                false,
                true,
                null,
                facts,
                like.capacity(),
                like.incarnation(),
                like.sequence());
    }
}
