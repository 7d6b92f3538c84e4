package io.qonnect.streams.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the comparison with staying in one cluster: its amounts, its candidates and its bounds. */
class FixedClusterTotalsTest extends UsageEstimatorFixture {
    @Test
    void comparesWithEveryClusterAtItsValuesOfTheMoment() {
        cluster("wind", 0.2, 100.0);
        place("sun");
        pass(30);
        cluster("sun", 0.1, 500.0);
        place(MoveCause.Gain, "sun", "wind");
        pass(6);
        place(MoveCause.Gain, "wind");
        pass(24);
        assertThat(used().grams()).isCloseTo(30 + 60 + 40, ROUNDING);
        assertThat(extraIn("wind", "g")).isCloseTo(100 - 130, ROUNDING);
        assertThat(extraIn("sun", "g")).isCloseTo(280 - 130, ROUNDING);
        assertThat(extraIn("coal", "g")).isCloseTo(600 - 130, ROUNDING);
    }

    @Test
    void clusterThatIsUnknownForOneSampleOrJoinsLaterIsNotListed() {
        place("coal");
        pass(1);
        cluster("sun", 0.1, null);
        cluster("late", 0.1, 1.0);
        pass(1);
        cluster("sun", 0.1, 60.0);
        pass(3);
        assertThat(fixed("g").get(fixed("g").size() - 1).extra()).containsOnlyKeys("coal");
        assertThat(extraIn("sun", "EUR")).isNegative();
    }

    @Test
    void missingNodePriceDoesNotWin() {
        set("coal", Metric.COST, 0.40);
        place("coal");
        pass(5);
        assertThat(extraIn("sun", "EUR")).isNaN();
        assertThat(extraIn("coal", "EUR")).isZero();
    }

    @Test
    void staleValueCountsOnlyWhileTheValueAtHomeIsStaleToo() {
        set(
                "sun",
                Metric.CARBON,
                Fact.builder(60.0, Metric.CARBON.unit(), FactState.Stale, "grid")
                        .build());
        place("coal");
        pass(5);
        assertThat(extraIn("sun", "g")).isNaN();

        records.clear();
        set(
                "coal",
                Metric.CARBON,
                Fact.builder(600.0, Metric.CARBON.unit(), FactState.Stale, "grid")
                        .build());
        pass(60);
        assertThat(extraIn("sun", "g")).isCloseTo(-540, ROUNDING);
    }

    @Test
    void listsOnlyClustersWhereTheComponentMayRun() {
        Stream.of("excluded", "cordoned", "lost", "restarted").forEach(name -> cluster(name, 0.1, 1.0));
        cluster("dirty", 0.1, 900.0);
        wish(
                APP,
                new SpecBuilder()
                        .component(component("web")
                                .withAffinity(ClusterAffinity.of(List.of(), Map.of(), List.of("excluded"))))
                        .constraint(Metric.CARBON.id(), Constraint.Op.lt, 700, "700"));
        place("coal");
        change("coal", profile -> profile.withCordoned(true));
        change("cordoned", profile -> profile.withCordoned(true));
        Stream.of("lost", "restarted").forEach(name -> change(name, profile -> profile.withReady(false)));
        pass(1);
        change("restarted", profile -> profile.withReady(true));
        pass(4);
        assertThat(fixed("g").get(fixed("g").size() - 1).extra()).containsOnlyKeys("coal", "sun", "restarted");
    }

    @Test
    void componentsShareAClusterUnlessTheirRulesDiffer() {
        wish(
                APP,
                new SpecBuilder()
                        .component(component("web"))
                        .component(component("cache"))
                        .component(component("db")
                                .withAffinity(ClusterAffinity.of(List.of("coal"), Map.of(), List.of()))));
        Stream.of("web", "cache", "db").forEach(name -> place(APP.component(name), null, List.of(), null, "coal"));
        pass(5);
        records.clear();
        pass(5);
        assertThat(fixed("g"))
                .extracting(FixedClusterComparison::extra)
                .containsExactlyInAnyOrder(Map.of("coal", 0.0, "sun", -90.0), Map.of("coal", 0.0));
    }

    @Test
    void aThousandApplicationsListFourOfAHundredClustersInAFewRecords() {
        IntStream.range(0, 98).forEach(i -> cluster("region-" + i, 0.11 + i / 1000.0, 61.0 + i));
        place("coal");
        for (int i = 0; i < 999; i++) {
            AppKey application = AppKey.parse("shop/app-" + i);
            wish(application, 1);
            place(application, "coal");
        }
        now = now.plusSeconds(240);
        run(estimator.sample(now));
        pass(1);
        assertThat(totals()).hasSize(1000);
        assertThat(records).hasSize(5).allMatch(record -> Json.bytes(record).length < 200 * 600);
        assertThat(fixed("g")).allSatisfy(fixed -> {
            assertThat(fixed.extra()).containsOnlyKeys("sun", "region-0", "region-1", "region-2");
            assertThat(fixed.others()).isCloseTo((64 - 600) / 12.0, ROUNDING);
        });
    }

    @Test
    void renewsOtherClustersInTurnAndTheOwnOneAtOnce() {
        IntStream.range(0, 98).forEach(i -> cluster("region-" + i, 0.2, 700.0));
        int perSample = HourlyRates.CHARGES_PER_SAMPLE / 100;
        for (int replicas = 1; replicas <= 2 * perSample; replicas++) {
            AppKey application = AppKey.parse("shop/app-" + replicas);
            wish(application, replicas);
            place(application, "sun");
        }
        sampleOnce();
        cluster("coal", 0.3, 1.0);
        cluster("sun", 0.1, 120.0);

        sampleOnce();
        assertThat(fixed("g"))
                .filteredOn(fixed -> fixed.extra().getOrDefault("coal", 0.0) < 0)
                .hasSize(perSample);
        assertThat(used().grams()).isCloseTo(0.12 * Objects.requireNonNull(used().wattHours()), within(0.01));

        sampleOnce();
        assertThat(fixed("g"))
                .filteredOn(fixed -> fixed.extra().getOrDefault("coal", 0.0) < 0)
                .hasSize(2 * perSample);
    }

    private void sampleOnce() {
        records.clear();
        now = now.plus(UsageEstimator.SAMPLE_INTERVAL);
        run(estimator.sample(now));
    }
}
