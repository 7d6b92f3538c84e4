package io.qonnect.testbed.simulation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Course;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The sources of readings: a meter in each cluster, whose value drifts, and a market with a calendar of prices. Readings are
 * judged over minutes, so their clock runs 60 times as fast as the simulated one.
 */
final class SimSources {
    /** The metric that the meters measure. */
    static final Objective WATER = new Objective("water.usage");

    /** The metric that the market announces. */
    static final Objective PRICE = new Objective("energy.price");

    private static final String RANDOM = "sources";
    private static final long SPEED = 60;
    private static final long MEASURE_EVERY = 500 * Engine.MS;
    private static final Duration PRICE_LASTS = Duration.ofMinutes(5);

    /** Bounds of the true measurements. No two of them differ so much that one would need a confirmation. */
    static final double LOWEST = 1;

    static final double HIGHEST = 3.5;

    private final World world;
    private final Engine engine;
    private final SplittableRandom random;
    private final Map<String, Meter> meters = new TreeMap<>();

    /** The price of each cluster from the end of the faults on. */
    private final Map<String, Double> lastPrices = new TreeMap<>();

    private static final class Meter {
        double value;
        long silentUntil;
        long swingsUntil;
        boolean errs;

        /** The number of right measurements since the last outlier or silence. */
        int inRow;
    }

    SimSources(World world) {
        this.world = world;
        this.engine = world.engine;
        this.random = engine.random(RANDOM);
    }

    /** Returns the wall time of readings. */
    Instant time() {
        return Instant.EPOCH.plusNanos(engine.now() * SPEED);
    }

    void start() {
        for (String cluster : world.clusters.keySet()) {
            Meter meter = new Meter();
            meter.value = random.nextDouble(LOWEST, HIGHEST);
            meters.put(cluster, meter);
            engine.after(engine.span(RANDOM, 100, 2_000), RANDOM, () -> measure(cluster, meter));
            engine.after(engine.span(RANDOM, 100, 2_000), RANDOM, () -> announce(cluster));
        }
    }

    /** Makes the meter of a cluster fall silent for a while. */
    void silence(String cluster, long nanos) {
        meter(cluster).silentUntil = engine.now() + nanos;
    }

    /** Makes one measurement ten times too high, or too low. */
    void err(String cluster) {
        meter(cluster).errs = true;
    }

    /** Makes the value go from one bound to the other with each measurement, for a while. */
    void swing(String cluster, long nanos) {
        meter(cluster).swingsUntil = engine.now() + nanos;
    }

    private Meter meter(String cluster) {
        return Objects.requireNonNull(meters.get(cluster));
    }

    private void measure(String cluster, Meter meter) {
        engine.after(MEASURE_EVERY, RANDOM, () -> measure(cluster, meter));
        if (world.faults()) {
            meter.value = next(meter);
            // an outlier that nothing contradicts would rightly count, so a right measurement follows it
            if (engine.now() < meter.silentUntil && meter.inRow > 0) {
                meter.inRow = 1;
                return;
            }
        }
        boolean outlier = meter.errs && meter.inRow > 1 && world.faults();
        double factor = !outlier ? 1 : random.nextBoolean() ? 10 * HIGHEST / meter.value : 0.1 * LOWEST / meter.value;
        meter.errs &= !outlier;
        meter.inRow = outlier ? 0 : meter.inRow + 1;
        publish(reading(cluster, WATER, "l/kWh", "meter")
                .put("value", meter.value * factor)
                .put("validFor", "2m"));
    }

    private double next(Meter meter) {
        if (engine.now() < meter.swingsUntil) {
            return meter.value == LOWEST ? HIGHEST : LOWEST;
        }
        double drifted = meter.value * (random.nextInt(4) == 0 ? random.nextDouble(0.7, 1.4) : 1);
        return Math.max(LOWEST, Math.min(HIGHEST, drifted));
    }

    /** Publishes prices, some of them negative, that change until the faults end and then stay. */
    private void announce(String cluster) {
        ObjectNode reading = reading(cluster, PRICE, "EUR/kWh", "market");
        ArrayNode values = reading.putArray("values");
        Instant calm = Instant.EPOCH.plusSeconds(world.options.faultySeconds() * SPEED);
        Instant from = Instant.EPOCH;
        for (; from.isBefore(calm); from = from.plus(PRICE_LASTS)) {
            interval(values, from, PRICE_LASTS, random.nextDouble(-0.05, 0.3));
        }
        double last = random.nextDouble(0.1, 0.3);
        lastPrices.put(cluster, last);
        interval(values, from, Duration.ofDays(2), last);
        publish(reading);
    }

    private static void interval(ArrayNode values, Instant from, Duration length, double value) {
        values.addObject()
                .put("from", from.toString())
                .put("until", from.plus(length).toString())
                .put("value", value);
    }

    private static ObjectNode reading(String cluster, Objective metric, String unit, String source) {
        return Json.mapper()
                .createObjectNode()
                .put("cluster", cluster)
                .put("metric", metric.name())
                .put("unit", unit)
                .put("source", source);
    }

    private void publish(ObjectNode reading) {
        world.log.append(SimLog.READINGS, "", new Sent(time(), Json.bytes(reading)));
    }

    /** A record of {@code readings} with the broker's timestamp. */
    static final class Sent {
        final Instant at;
        final byte[] value;

        private Sent(Instant at, byte[] value) {
            this.at = at;
            this.value = value;
        }
    }

    /** Returns in what a profile differs from the values at rest, one sentence each. */
    List<String> differences(ClusterProfile profile) {
        List<String> differences = new ArrayList<>();
        Map.of(WATER, meter(profile.cluster()).value, PRICE, lastPrices.getOrDefault(profile.cluster(), Double.NaN))
                .forEach((metric, value) -> {
                    Fact fact = profile.facts().get(metric.name());
                    Course course = fact == null || fact.state() != FactState.Fresh ? null : fact.course();
                    if (course == null
                            || !isNear(course.recent().low(), value)
                            || !isNear(course.recent().high(), value)) {
                        differences.add(
                                metric + " of " + profile.cluster() + " is " + value + "; its profile says " + fact);
                    }
                });
        Collections.sort(differences);
        return differences;
    }

    /** Whether a value is as near to the true one as the dead band of Assess promises. */
    private static boolean isNear(double said, double value) {
        return Math.abs(said - value) <= 0.021 * value;
    }
}
