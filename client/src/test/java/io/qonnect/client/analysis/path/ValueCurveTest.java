package io.qonnect.client.analysis.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.values.PastValues;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.reading.FactConverter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueCurveTest {
    private static final Instant NOW = Instant.parse("2026-05-04T12:10:00Z");
    private static final long PRESENT = NOW.getEpochSecond();
    private static final String CARBON = Metric.CARBON.id();
    private static final PastValues SINCE_AN_HOUR =
            (cluster, metric) -> new TreeMap<>(Map.of(PRESENT - 3600, 300.0, PRESENT - 600, 200.0));

    @Test
    void aReadingHasNoValueBeforeItsFirstRecord() {
        ValueCurve curve = ValueCurve.ofMetric(cluster(reading("gCO2eq/kWh")), CARBON, SINCE_AN_HOUR, NOW);

        assertThat(Stream.of(-3601, -3600, -1, 0, 3599, 3600).map(offset -> curve.at(PRESENT + offset)))
                .containsExactly(null, 300.0, 200.0, 100.0, 100.0, -12.35);
    }

    @Test
    void aDeclaredValueReachesBackBeforeItsFirstRecord() {
        ClusterProfile cluster = cluster(FactConverter.declared(CARBON, "100 g/kWh"));

        PastValues correctedAfterJoining = (any, metric) ->
                new TreeMap<>(Map.of(PRESENT - 7200, 1.0, PRESENT - 7100, 300.0, PRESENT - 600, 100.0));

        assertThat(ValueCurve.ofMetric(cluster, CARBON, correctedAfterJoining, NOW)
                        .at(PRESENT - 86_400))
                .isEqualTo(300.0);
        assertThat(ValueCurve.ofMetric(cluster, CARBON, (any, metric) -> new TreeMap<>(), NOW)
                        .at(PRESENT - 86_400))
                .isEqualTo(100.0);
    }

    @Test
    void onlyTheCurvesOfTheMostFrequentUnitAreCompared() {
        Map<String, ValueCurve> curves = new HashMap<>();
        Map.of(
                        "a",
                        reading("EUR"),
                        "b",
                        reading("USD"),
                        "c",
                        reading("USD"),
                        "d",
                        Fact.unknown("EUR", "none", "never reported"))
                .forEach((name, fact) ->
                        curves.put(name, ValueCurve.ofMetric(cluster(fact), CARBON, SINCE_AN_HOUR, NOW)));

        assertThat(ValueCurve.comparable(curves)).containsOnlyKeys("b", "c");
    }

    @ParameterizedTest
    @CsvSource({"PT10M, PT5M", "PT1H, PT30M", "PT24H, PT12H", "PT100H, PT12H", "PT168H, PT12H"})
    void aGridIsBoundedAndHasThePresent(Duration past, Duration future) {
        for (int steps : List.of(48, 200)) {
            assertThat(TimeGrid.of(NOW.minus(past), NOW, steps).times())
                    .hasSizeBetween(steps / 8, steps + 4)
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .startsWith(PRESENT - past.toSeconds())
                    .contains(PRESENT)
                    .endsWith(PRESENT + future.toSeconds());
        }
    }

    private static Fact reading(String unit) {
        ValueTrend.Range exact = ValueTrend.Range.of(100);
        ValueTrend trend = new ValueTrend(
                NOW.plusSeconds(7200),
                exact,
                exact,
                null,
                ValueTrend.Outlook.Calendar,
                List.of(new ValueTrend.Step(NOW.plusSeconds(3600), -12.3456)),
                null);
        return Fact.builder(100.0, unit, FactState.Fresh, "grid")
                .observedAt(NOW)
                .course(trend)
                .build();
    }

    private static ClusterProfile cluster(Fact carbon) {
        return ClusterProfile.builder("fog-1")
                .registered(true)
                .tier(Tier.fog)
                .ready(true)
                .facts(Map.of(CARBON, carbon))
                .capacity(Capacity.NONE)
                .incarnation("a")
                .sequence(0)
                .build();
    }
}
