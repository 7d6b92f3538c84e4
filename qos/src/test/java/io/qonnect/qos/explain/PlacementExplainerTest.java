package io.qonnect.qos.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.PaperTestbed.Kind;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.qos.ProfileEdit;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.TestScoreRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacementExplainerTest {
    @Test
    void namesDecidingObjectiveAndNearestCluster() {
        assertThat(PlacementExplainer.of(reviews(Objective.energy), "fog-energy"))
                .containsExactly(
                        "reviews -> fog-energy: energy decides: 2.4 W against 2.57 W in fog-cost, 6.4 % less.",
                        "Next best: fog-cost, with a score of 0.50 against 1.00.",
                        "Ruled out: 6 clusters are in another tier.");
    }

    @Test
    void showsTheParts() {
        assertThat(PlacementExplainer.of(reviews(Objective.performance), "fog-performance")
                        .get(0))
                .isEqualTo(
                        "reviews -> fog-performance: performance decides: bandwidth 100 Gbit/s against 52.5 Gbit/s, memory 11.7 GiB against 6.67 GiB in fog-energy.");
    }

    @Test
    void explainsCarbonByItsParts() {
        List<ClusterProfile> profiles = List.of(
                ProfileEdit.fact(PaperTestbed.profile(Tier.fog, Kind.energy), Metric.CARBON, 400),
                ProfileEdit.fact(PaperTestbed.profile(Tier.fog, Kind.cost), Metric.CARBON, 100));
        ApplicationSpec spec = Bookinfo.spec().only(Objective.carbon).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-cost").get(0))
                .isEqualTo(
                        "reviews -> fog-cost: carbon decides: 0.257 gCO2eq/h against 0.962 gCO2eq/h in fog-energy, 73.3 % less (carbon intensity 100 gCO2eq/kWh against 400 gCO2eq/kWh, node power 2.57 W against 2.4 W).");
    }

    @Test
    void saysOnceThatPreferredLimitsAreBroken() {
        CandidateCluster best = new CandidateCluster("a", 1, 0, List.of(), 1);
        assertThat(PlacementExplainer.of(web(best, new CandidateCluster("b", 0.5, 0, List.of(), 1)), "a"))
                .containsExactly(
                        "web -> a: it scores higher than b.",
                        "Next best: b, with a score of 0.50 against 1.00.",
                        "It breaks 1 preferred limit.");
        assertThat(PlacementExplainer.of(web(best, new CandidateCluster("b", 1, 0, List.of(), 2)), "a"))
                .containsExactly(
                        "web -> a: it breaks 1 preferred limit, and b breaks 2.",
                        "Next best: b, which breaks more preferred limits.");
        assertThat(PlacementExplainer.of(web(best), "a"))
                .containsExactly(
                        "web -> a: it is the only cluster that can take the component.",
                        "It breaks 1 preferred limit.");
    }

    private static ComponentScores web(CandidateCluster... candidates) {
        return ComponentScores.withoutOffers("web", List.of(candidates), candidates.length, Map.of(), List.of());
    }

    @Test
    void saysThatABetterOneWasThere() {
        assertThat(PlacementExplainer.of(reviews(Objective.cost), "fog-energy").subList(0, 2))
                .containsExactly(
                        "reviews -> fog-energy: it was chosen although fog-cost scores higher, which would bring a gain of 99.9 %.",
                        "Better: fog-cost, with a score of 1.00 against 0.50.");
    }

    @Test
    void namesTheObjectiveThatOutweighsTheOthers() {
        ApplicationSpec spec = Bookinfo.spec()
                .weight(Objective.energy, 0.7)
                .weight(Objective.cost, 0.3)
                .build();
        assertThat(PlacementExplainer.of(score(spec, PaperTestbed.profiles()), "fog-energy")
                        .subList(0, 2))
                .containsExactly(
                        "reviews -> fog-energy: energy decides (weight 70 %): 2.4 W against 2.57 W in fog-cost, 6.4 % less.",
                        "Next best: fog-cost, with a score of 0.65 against 0.85.");
    }

    @Test
    void saysWhenTheOtherValueIsUnknown() {
        List<ClusterProfile> profiles = List.of(
                PaperTestbed.profile(Tier.fog, Kind.energy),
                ProfileEdit.unknown(PaperTestbed.profile(Tier.fog, Kind.cost), Metric.POWER));
        ApplicationSpec spec = Bookinfo.spec().only(Objective.energy).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-energy"))
                .containsExactly(
                        "reviews -> fog-energy: energy decides: 2.4 W against an unknown value in fog-cost.",
                        "Next best: fog-cost, with a score of 0.00 against 1.00.");
    }

    @Test
    void saysThatTheNameDecidesBetweenEquals() {
        ClusterProfile one = PaperTestbed.profile(Tier.fog, Kind.energy);
        List<ClusterProfile> twins =
                List.of(ProfileEdit.named(one, "a", Tier.fog), ProfileEdit.named(one, "b", Tier.fog));
        assertThat(PlacementExplainer.of(score(Bookinfo.spec().build(), twins), "a"))
                .containsExactly(
                        "reviews -> a: it scores the same as b, and comes first by name.",
                        "Next best: b, with the same score.");
    }

    @Test
    void noObjectiveDecidesBetweenEqualTotals() {
        ComponentScores scores = fog(0.5, 0.5);
        assertThat(PlacementExplainer.of(scores, "fog-cost").subList(0, 2))
                .containsExactly(
                        "reviews -> fog-cost: it scores the same as fog-energy, and its values are better, for a gain of 46.8 %.",
                        "Next best: fog-energy, with the same score.");
        assertThat(PlacementExplainer.of(scores, "fog-energy").get(0))
                .isEqualTo("reviews -> fog-energy: it scores the same as fog-cost.");
    }

    @Test
    void explainsStayDespiteSlightlyBetterCluster() {
        assertThat(PlacementExplainer.of(fog(0.49, 0.51), "fog-energy").subList(0, 2))
                .containsExactly(
                        "reviews -> fog-energy: it was chosen although fog-cost scores higher, which would bring a gain of 47.8 %.",
                        "Better: fog-cost, with a score of 0.76 against 0.75.");
    }

    private static ComponentScores fog(double energy, double cost) {
        ApplicationSpec spec = Bookinfo.spec()
                .weight(Objective.energy, energy)
                .weight(Objective.cost, cost)
                .build();
        return score(spec, PaperTestbed.profiles());
    }

    @Test
    void saysThatTheTierDecides() {
        ComponentSpec either = ComponentSpec.builder("reviews", 1, Bookinfo.REQUEST)
                .tiers(List.of(Tier.fog, Tier.cloud))
                .build();
        List<ClusterProfile> profiles = List.of(
                PaperTestbed.profile(Tier.fog, Kind.performance), PaperTestbed.profile(Tier.cloud, Kind.energy));
        ApplicationSpec spec =
                new SpecBuilder().component(either).only(Objective.energy).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-performance"))
                .containsExactly(
                        "reviews -> fog-performance: its tier is preferred to that of cloud-energy.",
                        "Next best: cloud-energy, in a less preferred tier.");
    }

    @Test
    void saysThatThereIsNoChoice() {
        List<ClusterProfile> profiles = List.of(PaperTestbed.profile(Tier.fog, Kind.energy));
        assertThat(PlacementExplainer.of(score(Bookinfo.spec().build(), profiles), "fog-energy"))
                .containsExactly("reviews -> fog-energy: it is the only cluster that can take the component.");
    }

    @Test
    void explainsWhyPresentClusterIsRejected() {
        List<ClusterProfile> profiles = new ArrayList<>(PaperTestbed.profiles());
        profiles.replaceAll(p -> p.cluster().equals("fog-energy") ? ProfileEdit.notReady(p, "no node is ready.") : p);
        ApplicationSpec spec = Bookinfo.spec().only(Objective.energy).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-energy").get(0))
                .isEqualTo("reviews -> fog-energy: it is no candidate now. fog-energy is not ready: no node is ready.");
        assertThat(PlacementExplainer.of(score(spec, profiles), "elsewhere").get(0))
                .isEqualTo("reviews -> elsewhere: it is not among the listed candidates now.");
    }

    @Test
    void explainsWhyNoClusterFits() {
        assertThat(PlacementExplainer.fitsNowhere("reviews", Map.of("TierMismatch", 2, "Cordoned", 1)))
                .isEqualTo("reviews fits nowhere now: 1 cluster is cordoned, 2 are in another tier.");
        assertThat(PlacementExplainer.fitsNowhere("reviews", Map.of()))
                .isEqualTo("reviews fits nowhere now: no cluster is known.");
    }

    @Test
    void showsOneValueIfTheTwoAreNearlyTheSame() {
        ClusterProfile one = PaperTestbed.profile(Tier.fog, Kind.energy);
        List<ClusterProfile> twins = List.of(
                ProfileEdit.fact(ProfileEdit.named(one, "a", Tier.fog), Metric.COST, 0.54628),
                ProfileEdit.fact(ProfileEdit.named(one, "b", Tier.fog), Metric.COST, 0.54629));
        assertThat(PlacementExplainer.of(
                                score(Bookinfo.spec().only(Objective.cost).build(), twins), "a")
                        .get(0))
                .isEqualTo("reviews -> a: cost decides: 0.546 EUR/h, nearly the same as in b.");
    }

    @Test
    void comparesAMoveWithTheClusterThatItLeft() {
        assertThat(PlacementExplainer.ofMove(
                                reviews(Objective.energy), "fog-energy", "fog-performance", null, open -> true)
                        .get(0))
                .contains("in fog-performance")
                .doesNotContain("fog-cost");
    }

    @Test
    void namesTheClusterThatAMoveLeftIfItIsTheNextBest() {
        assertThat(PlacementExplainer.ofMove(reviews(Objective.energy), "fog-energy", "fog-cost", null, open -> true)
                        .get(1))
                .startsWith("Next best: fog-cost,");
    }

    private static ComponentScores reviews(Objective objective) {
        return score(Bookinfo.spec().only(objective).build(), PaperTestbed.profiles());
    }

    private static ComponentScores score(ApplicationSpec spec, List<ClusterProfile> profiles) {
        return Scorer.score(TestScoreRequests.request(Bookinfo.KEY, 1, spec, profiles, 0, Map.of(), Map.of()))
                .component("reviews")
                .orElseThrow();
    }

    @Test
    void saysThatAMoveIsForAnnouncedValues() {
        ComponentScores now = reviews(Objective.energy);
        MoveProposals.Offer ahead = new MoveProposals.Offer("fog-cost", 31, null, null);
        MoveProposals.Offer present = new MoveProposals.Offer("fog-energy", 6.4, null, null);

        assertThat(PlacementExplainer.ofMove(now, "fog-cost", "fog-energy", ahead, open -> true)
                        .get(0))
                .isEqualTo(
                        "reviews -> fog-cost: the announced values put fog-cost ahead of fog-energy, for a gain of 31.0 %.");
        assertThat(PlacementExplainer.ofMove(now, "fog-energy", "fog-cost", present, open -> true)
                        .get(0))
                .contains("energy decides");
    }
}
