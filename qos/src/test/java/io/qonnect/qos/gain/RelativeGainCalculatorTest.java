package io.qonnect.qos.gain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.PaperTestbed.Kind;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.qos.ProfileEdit;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.TestScoreRequests;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class RelativeGainCalculatorTest {
    private static final Offset<Double> ROUNDED = within(0.001);

    private final ClusterProfile here =
            ProfileEdit.named(PaperTestbed.profile(Tier.fog, Kind.energy), "here", Tier.fog);
    private final ClusterProfile there = ProfileEdit.named(here, "there", Tier.fog);

    @Test
    void isShareOfGreaterValueAndSymmetric() {
        SpecBuilder wish = Bookinfo.spec().only(Objective.energy);
        assertThat(gain(wish, power(here, 2.5), power(there, 2))).isCloseTo(20, ROUNDED);
        assertThat(gain(wish, power(here, 2), power(there, 2.5))).isCloseTo(-20, ROUNDED);
        assertThat(gain(wish, power(here, 2.4043), power(there, 2.4042))).isCloseTo(0.004, ROUNDED);
        assertThat(gain(wish, power(here, 0), power(there, 0))).isZero();
        assertThat(gain(wish, power(here, 2), power(there, 0))).isEqualTo(100);
    }

    @Test
    void averagesPartsOfComposite() {
        SpecBuilder wish = Bookinfo.spec().only(Objective.performance);
        double memory = Kind.energy.node().memoryBytes();
        assertThat(gain(wish, here, ProfileEdit.fact(there, Metric.MEMORY, memory + 4096)))
                .isPositive()
                .isLessThan(0.001);
        assertThat(gain(wish, here, ProfileEdit.fact(there, Metric.MEMORY, memory * 2)))
                .isCloseTo(12.5, ROUNDED);
    }

    @Test
    void comparesEmissionsNotTheirParts() {
        SpecBuilder wish = Bookinfo.spec().only(Objective.carbon);
        ClusterProfile dirty = ProfileEdit.fact(power(here, 2), Metric.CARBON, 400);
        ClusterProfile clean = ProfileEdit.fact(power(there, 4), Metric.CARBON, 100);
        assertThat(gain(wish, dirty, clean)).isCloseTo(50, ROUNDED);
    }

    @Test
    void objectivesCountByTheirWeights() {
        SpecBuilder wish = Bookinfo.spec().weight(Objective.energy, 3).weight(Objective.cost, 1);
        ClusterProfile cheap = ProfileEdit.fact(power(there, 2.5), Metric.COST, 1);
        assertThat(gain(wish, ProfileEdit.fact(power(here, 2), Metric.COST, 2), cheap))
                .isCloseTo(0.75 * -20 + 0.25 * 50, ROUNDED);
    }

    /**
     * No percentage gain can be computed from an unknown value. The gain must then come from the scores, in which an
     * unknown value ranks lowest.
     */
    @Test
    void usesScoresForUnknownValues() {
        SpecBuilder wish = Bookinfo.spec().only(Objective.energy);
        assertThat(gain(wish, ProfileEdit.unknown(here, Metric.POWER), there)).isEqualTo(100);
        assertThat(gain(wish, here, ProfileEdit.stale(there, Metric.POWER))).isEqualTo(-100);
    }

    private static ClusterProfile power(ClusterProfile profile, double watts) {
        return ProfileEdit.fact(profile, Metric.POWER, watts);
    }

    private static double gain(SpecBuilder wish, ClusterProfile here, ClusterProfile there) {
        List<CandidateCluster> candidates = Scorer.score(TestScoreRequests.request(
                        Bookinfo.KEY, 1, wish.build(), List.of(here, there), 0, Map.of(), Map.of()))
                .component("reviews")
                .orElseThrow()
                .candidates();
        return RelativeGainCalculator.percent(candidate(candidates, "there"), candidate(candidates, "here"));
    }

    private static CandidateCluster candidate(List<CandidateCluster> all, String cluster) {
        return all.stream().filter(c -> c.cluster().equals(cluster)).findFirst().orElseThrow();
    }
}
