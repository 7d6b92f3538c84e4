package io.qonnect.qos.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SentenceRules;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.ProfileEdit;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.TestScoreRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the {@link SentenceRules} on the explanations of generated score sheets. */
class SentencePropertyTest {
    private static final int SHEETS = 400;
    private static final List<Metric> METRICS =
            List.of(Metric.COST, Metric.POWER, Metric.CARBON, Metric.LATENCY, Metric.BANDWIDTH, Metric.MEMORY);

    /** Relative distances of a cluster's value from the common one: none, around every threshold, and large. */
    private static final double[] SPREADS = {0, 1e-12, 2e-5, 4e-4, 1e-3, 1.2e-3, 6e-3, 0.05, 0.9, 300};

    @Test
    void generatedSheetsAreExplainedByTheRules() {
        List<String> all = new ArrayList<>();
        for (int seed = 0; seed < SHEETS; seed++) {
            Random random = new Random(seed);
            ApplicationSpec spec = spec(random);
            ComponentScores scores = Scorer.score(
                            TestScoreRequests.request(Bookinfo.KEY, 1, spec, clusters(random), 0, Map.of(), Map.of()))
                    .component("reviews")
                    .orElseThrow();
            List<String> sentences = sentences(scores, spec.qos().algorithm());
            assertThat(sentences.stream().flatMap(sentence -> SentenceRules.violations(sentence).stream()))
                    .as("seed %d", seed)
                    .isEmpty();
            all.addAll(sentences);
        }
        assertThat(String.join("\n", all))
                .as("the cases that the sheets reach")
                .contains(
                        "% less",
                        "nearly the same as in", "less than 0.1 %", "unknown value", "(stale)", "are cordoned");
    }

    private static List<String> sentences(ComponentScores scores, RankingAlgorithm algorithm) {
        List<String> sentences = new ArrayList<>(List.of(PlacementExplainer.fitsNowhere("reviews", scores.reasons())));
        scores.rejections().forEach(no -> sentences.addAll(PlacementExplainer.of(scores, no.cluster())));
        List<String> best = scores.candidates().stream()
                .limit(4)
                .map(CandidateCluster::cluster)
                .toList();
        for (String chosen : best) {
            sentences.addAll(PlacementExplainer.of(scores, chosen));
            sentences.addAll(PlacementExplainer.remarks(scores, chosen, algorithm));
            for (String left :
                    best.stream().filter(other -> !other.equals(chosen)).toList()) {
                List<String> move = PlacementExplainer.ofMove(scores, chosen, left, null, open -> true);
                assertThat(best.stream().filter(move.get(0)::contains)).containsExactlyInAnyOrder(chosen, left);
                sentences.addAll(move);
            }
        }
        return sentences;
    }

    private static ApplicationSpec spec(Random random) {
        List<Objective> objectives =
                List.of(Objective.cost, Objective.energy, Objective.carbon, Objective.latency, Objective.performance);
        SpecBuilder spec = Bookinfo.spec().only(objectives.get(random.nextInt(objectives.size())));
        if (random.nextBoolean()) {
            spec.weight(objectives.get(random.nextInt(objectives.size())), 0.001 + random.nextDouble() / 2);
        }
        if (random.nextInt(4) == 0) {
            spec.preferred(Metric.LATENCY.id(), Constraint.Op.lt, 1, "1 ms");
        }
        List<RankingAlgorithm> algorithms = List.of(
                RankingAlgorithm.Borda,
                RankingAlgorithm.WeightedSum,
                RankingAlgorithm.TOPSIS,
                RankingAlgorithm.Proportional);
        return spec.algorithm(algorithms.get(random.nextInt(algorithms.size()))).build();
    }

    private static List<ClusterProfile> clusters(Random random) {
        ClusterProfile common = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.energy);
        for (Metric metric : METRICS) {
            double size = metric.higherIsBetter() ? 1e10 : 1;
            common = ProfileEdit.fact(common, metric, size * Math.pow(10, 4 * random.nextDouble() - 2));
        }
        double spread = SPREADS[random.nextInt(SPREADS.length)];
        int count = random.nextInt(20) == 0 ? 100 : 1 + random.nextInt(7);
        List<ClusterProfile> clusters = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ClusterProfile cluster =
                    ProfileEdit.named(common, "site-" + i + "x", random.nextInt(5) == 0 ? Tier.edge : Tier.fog);
            for (Metric metric : METRICS) {
                double value = Objects.requireNonNull(common.fact(metric.id()).value());
                cluster = ProfileEdit.fact(cluster, metric, value * (1 + spread * random.nextInt(3)));
            }
            Metric any = METRICS.get(random.nextInt(METRICS.size()));
            clusters.add(
                    switch (random.nextInt(10)) {
                        case 0 -> ProfileEdit.cordoned(cluster);
                        case 1 -> ProfileEdit.notReady(cluster, "no node is ready.");
                        case 2 -> ProfileEdit.unknown(cluster, any);
                        case 3 -> ProfileEdit.stale(cluster, any);
                        default -> cluster;
                    });
        }
        return clusters;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cost decides: 0.5 EUR/h against 0.6 EUR/h in a, 0.0 % less.",
                "cost decides: 0.54628 EUR/h against 0.54629 EUR/h in a.",
                "(node power 2.40 W against 2.40 W)",
                "b scores 0.500 against 0.500 of a",
                "9 of 9 clusters rejected: 6 TierMismatch.",
                "for a gain of 0.00183 %",
                "a is Lost"
            })
    void theRulesRefuse(String sentence) {
        assertThat(SentenceRules.violations(sentence)).isNotEmpty();
    }
}
