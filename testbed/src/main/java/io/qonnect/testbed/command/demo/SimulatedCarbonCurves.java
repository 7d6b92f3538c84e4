package io.qonnect.testbed.command.demo;

import io.qonnect.kb.cluster.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Synthetic curves of carbon intensity, in which a sunrise takes a few seconds. */
final class SimulatedCarbonCurves {
    /**
     * Carbon intensity, in gCO2eq/kWh, of the clusters that already run components. It is lower than {@link #OTHERS},
     * so that the components stay where they are until {@link #sunrise} makes another cluster cleaner.
     */
    private static final double IN_USE = 400;

    private static final double OTHERS = 800;
    private static final List<Double> SUNRISE = List.of(OTHERS, 600.0, 200.0, 20.0);
    private static final Duration STEP = Duration.ofSeconds(2);

    /**
     * How long the last value of a curve holds. A move pays off only if the low intensity lasts much longer than the
     * move takes.
     */
    private static final Duration DAY = Duration.ofHours(6);

    private SimulatedCarbonCurves() {}

    /**
     * Returns one record for the {@code readings} topic per cluster, each with a constant carbon intensity.
     *
     * @param inUse clusters that run components; they get a lower value than the others
     */
    static List<Map<String, Object>> night(Set<String> clusters, Collection<String> inUse, Instant from) {
        return clusters.stream()
                .map(cluster -> calendar(cluster, List.of(inUse.contains(cluster) ? IN_USE : OTHERS), from))
                .toList();
    }

    static Map<String, Object> sunrise(String cluster, Instant from) {
        return calendar(cluster, SUNRISE, from);
    }

    /** Returns when a sunrise has reached its last value. */
    static Instant fullSun(Instant dawn) {
        return dawn.plus(STEP.multipliedBy(SUNRISE.size() - 1));
    }

    private static Map<String, Object> calendar(String cluster, List<Double> curve, Instant from) {
        List<Map<String, Object>> values = new ArrayList<>();
        for (int i = 0; i < curve.size(); i++) {
            Instant start = from.plus(STEP.multipliedBy(i));
            values.add(Map.of(
                    "from", start, "until", start.plus(i < curve.size() - 1 ? STEP : DAY), "value", curve.get(i)));
        }
        return Map.of(
                "cluster",
                cluster,
                "metric",
                Metric.CARBON.id(),
                "unit",
                Metric.CARBON.unit(),
                "source",
                "demo",
                "values",
                values);
    }
}
