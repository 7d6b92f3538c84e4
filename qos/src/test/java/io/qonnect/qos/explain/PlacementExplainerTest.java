package io.qonnect.qos.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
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
import io.qonnect.qos.ProfileEdit;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacementExplainerTest {
    @Test
    void namesDecidingObjectiveAndNearestCluster() {
        assertThat(PlacementExplainer.of(reviews(Objective.energy), "fog-energy"))
                .containsExactly(
                        "reviews -> fog-energy: energy decides (weight 1.00): 2.40 W against 2.57 W of fog-cost, 6.4 % less.",
                        "Nearest: fog-cost, 0.50 behind.", "6 of 9 clusters rejected: 6 TierMismatch.");
    }

    @Test
    void showsTheParts() {
        assertThat(PlacementExplainer.of(reviews(Objective.performance), "fog-performance")
                        .get(0))
                .isEqualTo(
                        "reviews -> fog-performance: performance decides (weight 1.00): 1.00 against 0.125 of fog-energy"
                                + " (cpu 10 cores against 6 cores, memory 11.7 GiB against 6.67 GiB, bandwidth 100 Gbit/s"
                                + " against 52.5 Gbit/s, storage 5.83 GiB against 3.83 GiB).");
    }

    @Test
    void explainsCarbonByItsParts() {
        List<ClusterProfile> profiles = List.of(
                ProfileEdit.fact(PaperTestbed.profile(Tier.fog, Kind.energy), Metric.CARBON, 400),
                ProfileEdit.fact(PaperTestbed.profile(Tier.fog, Kind.cost), Metric.CARBON, 100));
        ApplicationSpec spec = Bookinfo.spec().only(Objective.carbon).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-cost").get(0))
                .isEqualTo("reviews -> fog-cost: carbon decides (weight 1.00): 0.257 gCO2eq/h against 0.962 gCO2eq/h of"
                        + " fog-energy, 73.3 % less (carbon.intensity 100.00 gCO2eq/kWh against 400.00 gCO2eq/kWh,"
                        + " power.node 2.57 W against 2.40 W).");
    }

    @Test
    void saysOnceThatPreferredLimitsAreBroken() {
        CandidateCluster best = new CandidateCluster("a", 1, 0, List.of(), 1);
        assertThat(PlacementExplainer.of(web(best, new CandidateCluster("b", 0.5, 0, List.of(), 1)), "a"))
                .containsExactly(
                        "web -> a: total 1.00 against 0.50 of b.",
                        "Nearest: b, 0.50 behind.",
                        "It breaks 1 of the preferred limits.");
        assertThat(PlacementExplainer.of(web(best, new CandidateCluster("b", 1, 0, List.of(), 2)), "a"))
                .containsExactly(
                        "web -> a: it breaks 1 of the preferred limits, and b 2 of the preferred limits.",
                        "Nearest: b, with other limits broken (total 1.00).");
        assertThat(PlacementExplainer.of(web(best), "a"))
                .containsExactly(
                        "web -> a: the only feasible cluster, so nothing is compared.",
                        "It breaks 1 of the preferred limits.");
    }

    private static ComponentScores web(CandidateCluster... candidates) {
        return new ComponentScores("web", List.of(candidates), candidates.length, Map.of(), List.of());
    }

    @Test
    void saysThatABetterOneWasThere() {
        assertThat(PlacementExplainer.of(reviews(Objective.cost), "fog-energy").subList(0, 2))
                .containsExactly(
                        "reviews -> fog-energy: although fog-cost scores better, for a gain of 99.9 %.",
                        "Better: fog-cost, 0.50 ahead.");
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
                        "reviews -> fog-energy: energy decides (weight 0.70): 2.40 W against 2.57 W of fog-cost, 6.4 % less.",
                        "Nearest: fog-cost, 0.20 behind.");
    }

    @Test
    void saysWhenTheOtherValueIsUnknown() {
        List<ClusterProfile> profiles = List.of(
                PaperTestbed.profile(Tier.fog, Kind.energy),
                ProfileEdit.unknown(PaperTestbed.profile(Tier.fog, Kind.cost), Metric.POWER));
        ApplicationSpec spec = Bookinfo.spec().only(Objective.energy).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-energy"))
                .containsExactly(
                        "reviews -> fog-energy: energy decides (weight 1.00): 2.40 W against an unknown value of fog-cost.",
                        "Nearest: fog-cost, 1.00 behind.");
    }

    @Test
    void saysThatTheNameDecidesBetweenEquals() {
        ClusterProfile one = PaperTestbed.profile(Tier.fog, Kind.energy);
        List<ClusterProfile> twins =
                List.of(ProfileEdit.named(one, "a", Tier.fog), ProfileEdit.named(one, "b", Tier.fog));
        assertThat(PlacementExplainer.of(score(Bookinfo.spec().build(), twins), "a"))
                .containsExactly(
                        "reviews -> a: equal in total to b; the name decides.", "Nearest: b, with the same total.");
    }

    @Test
    void noObjectiveDecidesBetweenEqualTotals() {
        ComponentScores scores = fog(0.5, 0.5);
        assertThat(PlacementExplainer.of(scores, "fog-cost").subList(0, 2))
                .containsExactly(
                        "reviews -> fog-cost: equal in total to fog-energy; its values are better, for a gain of 46.8 %.",
                        "Nearest: fog-energy, with the same total.");
        assertThat(PlacementExplainer.of(scores, "fog-energy").get(0))
                .isEqualTo("reviews -> fog-energy: equal in total to fog-cost, so it stays.");
    }

    @Test
    void explainsStayDespiteSlightlyBetterCluster() {
        assertThat(PlacementExplainer.of(fog(0.49, 0.51), "fog-energy").subList(0, 2))
                .containsExactly(
                        "reviews -> fog-energy: although fog-cost scores better, for a gain of 47.8 %.",
                        "Better: fog-cost, 0.01 ahead.");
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
        ComponentSpec either = new ComponentSpec(
                "reviews",
                List.of(Tier.fog, Tier.cloud),
                1,
                Bookinfo.REQUEST,
                ClusterAffinity.ANY,
                List.of(),
                List.of());
        List<ClusterProfile> profiles = List.of(
                PaperTestbed.profile(Tier.fog, Kind.performance), PaperTestbed.profile(Tier.cloud, Kind.energy));
        ApplicationSpec spec =
                new SpecBuilder().component(either).only(Objective.energy).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-performance"))
                .containsExactly(
                        "reviews -> fog-performance: its tier is wished for before that of cloud-energy.",
                        "Nearest: cloud-energy, in another tier (total 1.00).");
    }

    @Test
    void saysThatThereIsNoChoice() {
        List<ClusterProfile> profiles = List.of(PaperTestbed.profile(Tier.fog, Kind.energy));
        assertThat(PlacementExplainer.of(score(Bookinfo.spec().build(), profiles), "fog-energy"))
                .containsExactly("reviews -> fog-energy: the only feasible cluster, so nothing is compared.");
    }

    @Test
    void explainsWhyPresentClusterIsRejected() {
        List<ClusterProfile> profiles = new ArrayList<>(PaperTestbed.profiles());
        profiles.replaceAll(p -> p.cluster().equals("fog-energy") ? ProfileEdit.notReady(p, "no node is ready.") : p);
        ApplicationSpec spec = Bookinfo.spec().only(Objective.energy).build();
        assertThat(PlacementExplainer.of(score(spec, profiles), "fog-energy").get(0))
                .isEqualTo(
                        "reviews -> fog-energy: it is no candidate now (NotReady): fog-energy is not ready: no node is ready.");
        assertThat(PlacementExplainer.of(score(spec, profiles), "elsewhere").get(0))
                .isEqualTo("reviews -> elsewhere: it is not among the listed candidates now.");
    }

    @Test
    void explainsWhyNoClusterFits() {
        List<ClusterProfile> profiles = List.of(
                ProfileEdit.cordoned(PaperTestbed.profile(Tier.fog, Kind.energy)),
                PaperTestbed.profile(Tier.cloud, Kind.cost),
                PaperTestbed.profile(Tier.edge, Kind.cost));
        assertThat(PlacementExplainer.pending(score(Bookinfo.spec().build(), profiles)))
                .containsExactly(
                        "reviews fits nowhere now: 3 of 3 clusters rejected: 2 TierMismatch, 1 Cordoned.",
                        "fog-energy is cordoned: nothing new may be placed on it.",
                        "cloud-cost is in tier cloud; reviews may be in [fog].",
                        "edge-cost is in tier edge; reviews may be in [fog].");
        assertThat(PlacementExplainer.pending(score(Bookinfo.spec().build(), List.of())))
                .containsExactly("reviews fits nowhere now: no cluster is known.");
    }

    private static ComponentScores reviews(Objective objective) {
        return score(Bookinfo.spec().only(objective).build(), PaperTestbed.profiles());
    }

    private static ComponentScores score(ApplicationSpec spec, List<ClusterProfile> profiles) {
        return Scorer.score(new ScoreRequest(Bookinfo.KEY, 1, spec, profiles, 0, Map.of(), Map.of()))
                .component("reviews")
                .orElseThrow();
    }
}
