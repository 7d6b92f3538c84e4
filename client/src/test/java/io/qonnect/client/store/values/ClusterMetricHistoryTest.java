package io.qonnect.client.store.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterMetricHistoryTest {
    private static final Instant NOW = Instant.parse("2026-05-04T12:00:00Z");
    private static final String METRIC = "energy.price";
    private static final String UNIT = "EUR/kWh";

    private final ClusterMetricHistory curves = new ClusterMetricHistory();

    @Test
    void takesTheTimeBeforeTheFirstProfileFromTheSourceInForce() {
        curves.accept(reading("market", ReadingSubject.cluster("fog-1"), -120, 1), NOW);
        curves.accept(reading("market", new ReadingSubject(null, Map.of(), null, null), -180, 7), NOW);
        curves.accept(reading("other", ReadingSubject.cluster("fog-1"), -240, 8), NOW);
        curves.accept(reading("market", ReadingSubject.cluster("fog-1"), -15, 9), NOW);
        curves.accept(profile(2, List.of()), at(-30), NOW);
        curves.accept(profile(2, List.of()), at(-20), NOW);

        ClusterMetricHistory.MetricCurve curve = curves.of(profile(3, List.of(new ValueTrend.Step(at(60), -4))), NOW)
                .get(0);

        assertThat(curve.past()).containsExactly(point(-120, 1), point(-30, 2), point(0, 3));
        assertThat(curve.forecast()).containsExactly(point(60, -4));
    }

    @Test
    void staysSmallUnderAValueThatChangesEverySecondForDays() {
        Instant now = NOW;
        for (int second = 0; second < Duration.ofDays(4).toSeconds(); second += 3) {
            now = NOW.plusSeconds(second);
            curves.accept(profile(second, List.of()), now, now);
            if (second % 900 == 0) {
                curves.trim(now);
            }
        }

        List<List<Number>> past = curves.of(profile(0, List.of()), now).get(0).past();

        assertThat(past).hasSizeBetween(3 * 24 * 4, 1_300);
        assertThat(past.get(0).get(0).longValue())
                .isGreaterThan(now.minus(ClusterMetricHistory.KEPT)
                        .minus(Duration.ofHours(1))
                        .getEpochSecond());
    }

    private static Reading reading(String source, ReadingSubject subject, int minute, double value) {
        return new Reading(
                subject,
                METRIC,
                UNIT,
                source,
                List.of(new Reading.Interval(at(minute), at(minute + 60), value)),
                false,
                null,
                null);
    }

    private static ClusterProfile profile(double value, List<ValueTrend.Step> steps) {
        ValueTrend.Range range = ValueTrend.Range.of(value);
        ValueTrend trend = new ValueTrend(at(600), range, range, null, ValueTrend.Outlook.Calendar, steps, null);
        Fact fact = Fact.builder(value, UNIT, FactState.Fresh, "market")
                .observedAt(NOW)
                .course(trend)
                .build();
        return ClusterProfile.builder("fog-1")
                .registered(true)
                .tier(Tier.fog)
                .ready(true)
                .facts(Map.of(METRIC, fact))
                .capacity(Capacity.NONE)
                .incarnation("a")
                .sequence(0)
                .build();
    }

    private static List<Number> point(int minute, double value) {
        return List.of(at(minute).getEpochSecond(), value);
    }

    private static Instant at(int minute) {
        return NOW.plus(Duration.ofMinutes(minute));
    }
}
