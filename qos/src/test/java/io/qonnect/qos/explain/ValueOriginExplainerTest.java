package io.qonnect.qos.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.PaperTestbed.Kind;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.ProfileEdit;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.TestScoreRequests;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.groups.Tuple;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueOriginExplainerTest {
    private static final ApplicationSpec CARBON =
            Bookinfo.spec().only(Objective.carbon).build();
    private static final ApplicationSpec COST =
            Bookinfo.spec().only(Objective.cost).build();

    @Test
    void lifeCycleAndDirectValuesAreComparedWithARemark() {
        ComponentScores scores = score(
                CARBON, grid("a", 163, CarbonKind.LifeCycle), grid("b", 106, CarbonKind.Direct), grid("c", 300, null));

        assertThat(scores.candidates())
                .extracting(CandidateCluster::cluster, CandidateCluster::total)
                .isEqualTo(
                        score(CARBON, grid("a", 163, null), grid("b", 106, null), grid("c", 300, null))
                                .candidates()
                                .stream()
                                .map(c -> Tuple.tuple(c.cluster(), c.total()))
                                .toList());
        assertThat(remarks(scores))
                .singleElement()
                .asString()
                .startsWith(
                        "Carbon intensities of unlike kinds are compared: life-cycle in a; direct in b; not stated in c.");
    }

    @Test
    void oneKindOrNoneNeedsNoRemark() {
        assertThat(remarks(score(
                        CARBON, grid("a", 1, CarbonKind.Direct), grid("b", 2, CarbonKind.Direct), grid("c", 3, null))))
                .isEmpty();
        assertThat(remarks(score(CARBON, grid("a", 1, CarbonKind.Marginal), grid("b", 2, CarbonKind.Marginal))))
                .isEmpty();
    }

    @Test
    void marginalValueDoesNotWinAgainstAnAverage() {
        ComponentScores scores = score(CARBON, grid("a", 10, CarbonKind.Marginal), grid("b", 500, CarbonKind.Direct));

        assertThat(scores.candidates().get(0).cluster()).isEqualTo("b");
        assertThat(remarks(scores))
                .containsExactly(
                        "carbon of a is unknown (carbon.intensity: its marginal value is not compared with the averages of other clusters).");
    }

    @Test
    void marginalReadingOutweighsAnyNumberOfEstimates() {
        ComponentScores scores = score(CARBON, estimated("a"), estimated("b"), grid("c", 700, CarbonKind.Marginal));

        assertThat(scores.candidates().get(0).cluster()).isEqualTo("c");
        assertThat(remarks(scores))
                .singleElement()
                .asString()
                .startsWith("carbon of a, b is unknown (carbon.intensity: its direct value is an average");
    }

    @Test
    void labelGivesTheKindOfADeclaredValueAlsoWithoutPower() {
        ClusterProfile declared = ProfileEdit.fact(ProfileEdit.bare(cluster("a")), Metric.CARBON, 10)
                .withLabels(Map.of(CarbonKind.LABEL, "marginal"));
        ClusterProfile unstated = ProfileEdit.fact(ProfileEdit.bare(cluster("b")), Metric.CARBON, 20);

        assertThat(remarks(score(CARBON, declared, unstated)))
                .singleElement()
                .asString()
                .contains("marginal in a; not stated in b.");
    }

    @Test
    void namesTheCurrenciesThatLackARate() {
        Fact dollars = Fact.builder(0.3, "USD/h", FactState.Fresh, "bill").build();
        ClusterProfile[] both = Stream.of("a", "b")
                .map(name -> ProfileEdit.fact(
                        ProfileEdit.fact(cluster(name), Metric.COST, dollars), Metric.ENERGY_PRICE, 0.1))
                .toArray(ClusterProfile[]::new);

        assertThat(remarks(score(COST, both)))
                .singleElement()
                .asString()
                .startsWith("cost of a, b is unknown")
                .contains("USD", "EUR", "exchange.rate");
    }

    @Test
    void saysWhyAValueIsUnknown() {
        assertThat(remarks(score(
                        COST,
                        cluster("a"),
                        ProfileEdit.bare(cluster("b")),
                        ProfileEdit.unknown(cluster("c"), Metric.COST))))
                .containsExactly(
                        "cost of b is unknown (cost.node: never reported).",
                        "cost of c is unknown (cost.node: \"abc\" is no number).");
    }

    @Test
    void namesOnlyTheEstimatedParts() {
        ComponentScores scores = score(CARBON, estimated("a"), grid("b", 500, CarbonKind.Direct));

        assertThat(PlacementExplainer.of(scores, "a").get(0)).containsOnlyOnce("(estimate)");
        assertThat(remarks(scores))
                .containsExactly(
                        "carbon of a rests on estimates for aws eu-north-1: carbon.intensity 8.80 gCO2eq/kWh (direct).");
    }

    @Test
    void estimateMeetsNoLimit() {
        ClusterProfile[] clusters = {estimated("a"), grid("b", 90, null)};
        ComponentScores required = score(
                Bookinfo.spec()
                        .constraint("carbon.intensity", Constraint.Op.lt, 100, "100 g/kWh")
                        .build(),
                clusters);
        ComponentScores preferred = score(
                Bookinfo.spec()
                        .only(Objective.carbon)
                        .preferred("carbon.intensity", Constraint.Op.lt, 100, "100 g/kWh")
                        .build(),
                clusters);
        ComponentScores excluding = score(
                Bookinfo.spec()
                        .only(Objective.carbon)
                        .whenUnknown(UnknownValuePolicy.Exclude)
                        .build(),
                clusters);

        assertThat(preferred.candidates()).extracting(CandidateCluster::cluster).containsExactly("b", "a");
        for (ComponentScores scores : List.of(required, excluding)) {
            assertThat(scores.candidates())
                    .extracting(CandidateCluster::cluster)
                    .containsExactly("b");
            assertThat(scores.rejections().get(0).text()).startsWith("carbon.intensity of a is only an estimate");
        }
    }

    private static ClusterProfile cluster(String name) {
        return ProfileEdit.named(PaperTestbed.profile(Tier.fog, Kind.energy), name, Tier.fog);
    }

    private static ClusterProfile grid(String name, double grams, @Nullable CarbonKind kind) {
        return ProfileEdit.fact(
                cluster(name),
                Metric.CARBON,
                Fact.builder(grams, Metric.CARBON.unit(), FactState.Fresh, "grid")
                        .kind(kind)
                        .build());
    }

    private static ClusterProfile estimated(String name) {
        return ProfileEdit.fact(
                cluster(name),
                Metric.CARBON,
                Fact.estimate(Metric.CARBON, 8.8, "aws eu-north-1").withKind(CarbonKind.Direct));
    }

    private static List<String> remarks(ComponentScores scores) {
        return PlacementExplainer.remarks(scores, scores.candidates().get(0).cluster(), RankingAlgorithm.Proportional);
    }

    private static ComponentScores score(ApplicationSpec spec, ClusterProfile... profiles) {
        return Scorer.score(TestScoreRequests.request(Bookinfo.KEY, 1, spec, List.of(profiles), 0, Map.of(), Map.of()))
                .component("reviews")
                .orElseThrow();
    }
}
