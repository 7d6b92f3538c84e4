package io.qonnect.qos.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.gain.RelativeGainCalculator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MoveTargetPrefilterTest {
    private static final List<RankingAlgorithm> ALGORITHMS = List.of(
            RankingAlgorithm.Borda,
            RankingAlgorithm.WeightedSum,
            RankingAlgorithm.TOPSIS,
            RankingAlgorithm.Proportional);

    private final Random random = new Random(1);

    /**
     * The prefilter gets all clusters, while the ranking gets a random subset, as if only those clusters had capacity.
     * The prefilter must not rule out any cluster that the ranking would offer.
     */
    @Test
    void neverRulesOutAClusterThatGainsEnoughOrRanksFirst() {
        int ruledOut = 0;
        int offers = 0;
        for (int round = 0; round < 500; round++) {
            List<ClusterProfile> all =
                    PaperTestbed.profiles().stream().map(this::varied).toList();
            String present = all.get(random.nextInt(all.size())).cluster();
            ApplicationSpec spec = spec();
            ComponentSpec component = spec.components().get(0);
            List<ClusterProfile> some = all.stream()
                    .filter(profile -> profile.cluster().equals(present) || random.nextInt(3) > 0)
                    .toList();
            List<CandidateCluster> ranked = Scorer.scoreAllClusters(
                            TestScoreRequests.request(
                                    Bookinfo.KEY, 1, spec, some, 0, Map.of("web", Set.of(present)), Map.of()),
                            component)
                    .candidates();
            CandidateCluster here = ranked.stream()
                    .filter(one -> one.cluster().equals(present))
                    .findFirst()
                    .orElseThrow();

            List<String> left =
                    new MoveTargetPrefilter(all).possibleOffers(spec, component, Demand.of(component), present);

            List<String> better = ranked.stream()
                    .filter(one -> CandidateCluster.RANK.compare(one, here) < 0
                            || (CandidateCluster.RANK.compare(one, here) == 0
                                    && RelativeGainCalculator.percent(one, here) >= spec.minImprovementPercent()))
                    .map(CandidateCluster::cluster)
                    .toList();
            assertThat(left).as("round %d", round).containsAll(better);
            offers += better.size();
            ruledOut += all.size() - 1 - left.size();
        }
        assertThat(List.of(offers, ruledOut)).allMatch(count -> count > 500);
    }

    private ApplicationSpec spec() {
        ComponentSpec any = Bookinfo.component("web", Tier.fog);
        List<Tier> tiers = random.nextBoolean() ? List.of() : PaperTestbed.TIERS;
        SpecBuilder spec = new SpecBuilder()
                .component(ComponentSpec.builder("web", 1, any.request())
                        .tiers(tiers)
                        .affinity(any.affinity())
                        .manifests(any.manifests())
                        .build())
                .algorithm(ALGORITHMS.get(random.nextInt(ALGORITHMS.size())))
                .minImprovementPercent(1 + random.nextInt(20))
                .only(Objective.cost);
        Stream.of(Objective.energy, Objective.carbon, Objective.performance)
                .forEach(objective -> spec.weight(objective, random.nextInt(3) / 2.0));
        return (random.nextBoolean() ? spec : spec.preferred("carbon.intensity", Constraint.Op.lt, 300, "300 g/kWh"))
                .build();
    }

    /** Returns a profile with random values, of which a few are missing or in another currency. */
    private ClusterProfile varied(ClusterProfile profile) {
        Map<String, Fact> facts = new TreeMap<>(profile.facts());
        Map.of(Metric.COST, random.nextInt(40) == 0 ? " USD/h" : " EUR/h", Metric.POWER, " W", Metric.CARBON, " g/kWh")
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(unit -> {
                    String id = unit.getKey().id();
                    facts.put(id, FactConverter.declared(id, (1 + random.nextInt(600)) + unit.getValue()));
                    if (random.nextInt(15) == 0) {
                        facts.remove(id);
                    }
                });
        return profile.withFacts(facts);
    }
}
