package io.qonnect.testbed.example;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;

/** Writes the prices and carbon of an {@link ExampleWorld} as hourly calendars for the topic {@code readings}. */
public final class ExampleReadings {
    /** How far each forecast reaches. */
    public static final Duration FORECAST = Duration.ofDays(2);

    private static final long HOUR = 3600;
    private static final long FIRST_NOON = 4 * 24 + 13;

    private ExampleReadings() {}

    /** Returns the readings for the hours from {@code from} to the end of the forecast at {@code now}. */
    public static List<byte[]> of(ExampleWorld world, Instant from, Instant now) {
        return of(world, from, now, hour -> hour);
    }

    /** Returns readings with the weather of one noon. The past week begins with them, so that its first clusters, and so its savings, do not depend on the hour. */
    static List<byte[]> forFirstPlacement(ExampleWorld world, Instant now) {
        return of(world, now, now, hour -> FIRST_NOON);
    }

    private static List<byte[]> of(ExampleWorld world, Instant from, Instant now, LongUnaryOperator weatherHour) {
        long first = from.getEpochSecond() / HOUR;
        long last = now.plus(FORECAST).getEpochSecond() / HOUR;
        List<byte[]> readings = new ArrayList<>();
        for (ExampleCluster cluster : world.clusters()) {
            SiteWeather weather = new SiteWeather(cluster);
            readings.add(calendar(
                    cluster,
                    Metric.CARBON,
                    "g/kWh",
                    first,
                    last,
                    hour -> weather.carbon(weatherHour.applyAsLong(hour))));
            readings.add(calendar(
                    cluster,
                    Metric.COST,
                    "EUR/h",
                    first,
                    last,
                    hour -> weather.nodePrice(weatherHour.applyAsLong(hour))));
            if (!cluster.isRented()) {
                readings.add(calendar(
                        cluster,
                        Metric.ENERGY_PRICE,
                        "EUR/kWh",
                        first,
                        last,
                        hour -> weather.electricityPrice(weatherHour.applyAsLong(hour))));
            }
        }
        return readings;
    }

    private static byte[] calendar(
            ExampleCluster cluster, Metric metric, String unit, long first, long last, LongToDoubleFunction value) {
        ObjectNode reading = Json.mapper()
                .createObjectNode()
                .put("metric", metric.id())
                .put("unit", unit)
                .put("source", "example");
        // a selector is wider than a cluster's name, so a reading that the user publishes for the cluster wins
        reading.putObject("selector").put(ExampleCluster.SITE_LABEL, cluster.site());
        ArrayNode values = reading.putArray("values");
        for (long hour = first; hour <= last; hour++) {
            values.addObject()
                    .put("from", hour * HOUR)
                    .put("until", (hour + 1) * HOUR)
                    .put("value", value.applyAsDouble(hour));
        }
        return Json.bytes(reading);
    }
}
