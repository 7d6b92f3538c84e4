package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.ClusterStatus;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.cluster.ValueTrend;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterMetricsFormatterTest {

    private static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");

    private static Fact reading(double value, String unit, @Nullable Double unconfirmed, ValueTrend.Step... steps) {
        ValueTrend.Range exact = ValueTrend.Range.of(value);
        ValueTrend trend = new ValueTrend(
                NOW.plusSeconds(900), exact, exact, unconfirmed, ValueTrend.Outlook.Calendar, List.of(steps), null);
        return Fact.builder(value, unit, FactState.Fresh, "grid")
                .observedAt(NOW.minusSeconds(30))
                .course(trend)
                .build();
    }

    @Test
    void showsSourceAgeAndWhatComesNext() {
        Map<String, Fact> facts = Map.of(
                "energy.price", reading(0.12, "EUR/kWh", null, new ValueTrend.Step(NOW.plusSeconds(900), -0.01)),
                "water.usage", reading(2, "l", 20.0),
                "power.node",
                        Fact.builder(90.0, "W", FactState.Fresh, "declared")
                                .build()
                                .withOverriddenReading(reading(80, "W", null)));
        ClusterStatus cluster = new ClusterStatus(
                "a",
                Tier.edge,
                ClusterStatus.State.Ready,
                null,
                null,
                null,
                0,
                Capacity.NONE,
                facts,
                Map.of(),
                null,
                List.of(),
                "Ready",
                null);

        assertThat(ClusterMetricsFormatter.lines(cluster, NOW))
                .containsExactly(
                        "METRIC         VALUE          SOURCE     AGE      NEXT",
                        "energy.price   0.12 EUR/kWh   grid       30.0 s   -0.01 at 10:15:00Z",
                        "power.node     90.00 W        declared   -        -",
                        "water.usage    2.00 l         grid       30.0 s   the same",
                        "power.node: the declared value hides the reading 80.00 W of source grid.",
                        "water.usage: the measurement 20.00 l differs so much that it waits for a second one.",
                        "The node power from source grid is ignored in a, because a declared value wins over readings."
                                + " To use the readings: `./qonnect set cluster a power.node=`.");
    }

    @Test
    void marksEstimatesAndSaysWhatTheyRestOn() {
        Fact failed = Fact.unknown("gCO2eq/kWh", "grid", "source grid has no value: HTTP 401");
        Map<String, Fact> facts = Map.of(
                "power.idle",
                Fact.estimate(Metric.IDLE_POWER, 3.1, "m5.xlarge"),
                "power.core",
                Fact.estimate(Metric.CORE_POWER, 1.8, "m5.xlarge"),
                "carbon.intensity",
                Fact.estimate(Metric.CARBON, 311, "aws eu-central-1")
                        .withKind(CarbonKind.Direct)
                        .withOverriddenReading(failed));
        ClusterStatus cluster = new ClusterStatus(
                "a",
                Tier.cloud,
                ClusterStatus.State.Ready,
                null,
                null,
                null,
                0,
                Capacity.NONE,
                facts,
                Map.of(),
                null,
                List.of(),
                "Ready",
                null);

        assertThat(cluster.power()).isEqualTo("idle 3.10 W (estimate)");
        assertThat(ClusterMetricsFormatter.lines(cluster, NOW))
                .anyMatch(line -> line.contains("311.00 gCO2eq/kWh (estimate)"))
                .endsWith(
                        "carbon.intensity: source grid has no value: HTTP 401.",
                        "carbon.intensity: estimated for aws eu-central-1.",
                        "power.core, power.idle: estimated for m5.xlarge.",
                        "carbon.intensity: its kind is direct.");
    }
}
