package io.qonnect.qos.objective;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.PaperTestbed.Kind;
import io.qonnect.qos.ProfileEdit;
import io.qonnect.qos.charge.Demand;
import java.util.List;
import org.junit.jupiter.api.Test;

class CarbonObjectiveCalculatorTest {
    private static final ClusterProfile BARE = PaperTestbed.profile(Tier.fog, Kind.energy);

    @Test
    void multipliesPowerByIntensity() {
        RawObjectiveValue value = of(node(2.5, 400)).get(0);
        assertThat(value.value()).isEqualTo(1.0);
        assertThat(value.unit()).isEqualTo("gCO2eq/h");
        assertThat(value.parts()).containsOnlyKeys("power.node", "carbon.intensity");
    }

    @Test
    void comparesElectricityWithoutPowerValues() {
        RawObjectiveValue value =
                of(ProfileEdit.unknown(node(2.5, 400), Metric.POWER)).get(0);
        assertThat(value.value()).isEqualTo(400.0);
        assertThat(value.unit()).isEqualTo("gCO2eq/kWh");
        assertThat(value.parts()).isEmpty();
    }

    /**
     * If no cluster has both a power and a carbon intensity, the intensities alone must be compared. Otherwise two
     * known intensities could not be compared at all.
     */
    @Test
    void comparesElectricityWithoutCompleteValues() {
        ClusterProfile clean = ProfileEdit.unknown(node(2.5, 40), Metric.POWER);
        ClusterProfile dirty = ProfileEdit.unknown(node(2.5, 400), Metric.POWER);
        assertThat(of(BARE, clean, dirty)).extracting(RawObjectiveValue::value).containsExactly(null, 40.0, 400.0);
    }

    @Test
    void isUnknownWithoutAPartThatOthersHave() {
        assertThat(of(node(2.5, 400), ProfileEdit.unknown(node(2.5, 1), Metric.POWER))
                        .get(1)
                        .comparable())
                .isNaN();
        assertThat(of(node(2.5, 400), BARE).get(1).comparable()).isNaN();
        assertThat(of(node(2.5, 400), ProfileEdit.stale(node(2.5, 1), Metric.CARBON))
                        .get(1)
                        .state())
                .isEqualTo(FactState.Stale);
    }

    private static ClusterProfile node(double watts, double intensity) {
        return ProfileEdit.fact(ProfileEdit.fact(BARE, Metric.POWER, watts), Metric.CARBON, intensity);
    }

    private static List<RawObjectiveValue> of(ClusterProfile... profiles) {
        return new CarbonObjectiveCalculator().of(List.of(profiles), Demand.NODE);
    }
}
