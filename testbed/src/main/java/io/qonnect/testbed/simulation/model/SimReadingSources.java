package io.qonnect.testbed.simulation.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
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
 * Publishes two metrics for each cluster to the {@code readings} topic: a drifting water usage, and a schedule of
 * future electricity prices. QONNECT evaluates metrics over minutes, so their timestamps use a clock that runs 60 times
 * as fast as the simulated clock.
 */
public final class SimReadingSources {
    /** The metric that each cluster's simulated meter measures. */
    public static final Objective WATER = new Objective("water.usage");

    /** The metric whose future values a simulated electricity market announces. */
    public static final Objective PRICE = new Objective("energy.price");

    private static final String RANDOM = "sources";
    private static final long SPEED = 60;
    private static final long MEASURE_EVERY = 500 * DiscreteEventEngine.MS;
    private static final Duration PRICE_LASTS = Duration.ofMinutes(5);

    /**
     * Bounds of the true measurements. The range is so narrow that no true value looks like an outlier that needs
     * confirmation.
     */
    public static final double LOWEST = 1;

    public static final double HIGHEST = 3.5;

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SplittableRandom random;
    private final Map<String, Meter> meters = new TreeMap<>();

    /** The final price of each cluster, which applies once the fault phase has ended. */
    private final Map<String, Double> lastPrices = new TreeMap<>();

    private static final class Meter {
        double value;
        long silentUntil;
        long swingsUntil;
        boolean outlierPending;

        /** The number of correct measurements since the last outlier or silence. */
        int inRow;
    }

    public SimReadingSources(SimEnvironment world) {
        this.world = world;
        this.engine = world.engine;
        this.random = engine.random(RANDOM);
    }

    /** Returns the current time for metric timestamps, which passes 60 times as fast as the simulated time. */
    public Instant time() {
        return Instant.EPOCH.plusNanos(engine.now() * SPEED);
    }

    public void start() {
        for (String cluster : world.clusterNames()) {
            Meter meter = new Meter();
            meter.value = random.nextDouble(LOWEST, HIGHEST);
            meters.put(cluster, meter);
            engine.after(engine.span(RANDOM, 100, 2_000), RANDOM, () -> measure(cluster, meter));
            engine.after(engine.span(RANDOM, 100, 2_000), RANDOM, () -> announce(cluster));
        }
    }

    /** Makes the meter of a cluster fall silent for a while. */
    public void silence(String cluster, long nanos) {
        meter(cluster).silentUntil = engine.now() + nanos;
    }

    /** Makes one measurement ten times too high, or too low. */
    public void injectOutlier(String cluster) {
        meter(cluster).outlierPending = true;
    }

    /**
     * Makes a cluster's meter alternate between the lowest and the highest value with each measurement, for the given
     * time.
     */
    public void oscillate(String cluster, long nanos) {
        meter(cluster).swingsUntil = engine.now() + nanos;
    }

    private Meter meter(String cluster) {
        return Objects.requireNonNull(meters.get(cluster));
    }

    private void measure(String cluster, Meter meter) {
        engine.after(MEASURE_EVERY, RANDOM, () -> measure(cluster, meter));
        if (world.faults()) {
            meter.value = next(meter);
            // A meter does not fall silent directly after an outlier, but first sends a correct value. Otherwise the
            // product's outlier filter would rightly accept the outlier, because no later value contradicts it.
            if (engine.now() < meter.silentUntil && meter.inRow > 0) {
                meter.inRow = 1;
                return;
            }
        }
        boolean outlier = meter.outlierPending && meter.inRow > 1 && world.faults();
        double factor = !outlier ? 1 : random.nextBoolean() ? 10 * HIGHEST / meter.value : 0.1 * LOWEST / meter.value;
        meter.outlierPending &= !outlier;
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

    /**
     * Publishes a cluster's schedule of future prices. Prices vary, and may be negative, until the fault phase ends;
     * after that the price is constant.
     */
    private void announce(String cluster) {
        ObjectNode reading = reading(cluster, PRICE, "EUR/kWh", "market");
        ArrayNode values = reading.putArray("values");
        Instant faultsEndedAt = Instant.EPOCH.plusSeconds(world.options.faultySeconds() * SPEED);
        Instant from = Instant.EPOCH;
        for (; from.isBefore(faultsEndedAt); from = from.plus(PRICE_LASTS)) {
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
        world.log.append(SimKafkaTopics.READINGS, "", new SentReading(time(), Json.bytes(reading)));
    }

    /** A record of the {@code readings} topic with the broker's timestamp. */
    public static final class SentReading {
        public final Instant at;
        public final byte[] value;

        private SentReading(Instant at, byte[] value) {
            this.at = at;
            this.value = value;
        }
    }

    /**
     * Compares the water usage and price in a {@link ClusterProfile} with their true final values. Returns one message
     * for each metric that is missing, outdated or different.
     */
    public List<String> differences(ClusterProfile profile) {
        List<String> differences = new ArrayList<>();
        Map.of(WATER, meter(profile.cluster()).value, PRICE, lastPrices.getOrDefault(profile.cluster(), Double.NaN))
                .forEach((metric, value) -> {
                    Fact fact = profile.facts().get(metric.name());
                    ValueTrend trend = fact == null || fact.state() != FactState.Fresh ? null : fact.course();
                    if (trend == null
                            || !isNear(trend.recent().low(), value)
                            || !isNear(trend.recent().high(), value)) {
                        differences.add(
                                metric + " of " + profile.cluster() + " is " + value + "; its profile says " + fact);
                    }
                });
        Collections.sort(differences);
        return differences;
    }

    /** Whether a published value is within about 2 % of the true value. QONNECT does not publish smaller changes. */
    private static boolean isNear(double reportedValue, double value) {
        return Math.abs(reportedValue - value) <= 0.021 * value;
    }
}
