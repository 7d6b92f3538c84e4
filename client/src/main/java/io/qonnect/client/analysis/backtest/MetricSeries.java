package io.qonnect.client.analysis.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The values of one metric in several zones, in steps during which no value changes. Steps may differ in length, and there may be gaps between them. */
public final class MetricSeries {
    private static final int MIN_CHART_POINTS = 480;

    private final List<String> zones;
    private final List<Step> steps;
    private final double[][] values;

    /** A time in which every zone has one value. */
    record Step(Instant from, Instant until) {
        Duration length() {
            return Duration.between(from, until);
        }
    }

    /**
     * Creates a series.
     *
     * @param values a row for each step, with a value for each zone
     */
    MetricSeries(List<String> zones, List<Step> steps, double[][] values) {
        this.zones = List.copyOf(zones);
        this.steps = List.copyOf(steps);
        this.values = values;
    }

    public List<String> zones() {
        return zones;
    }

    int steps() {
        return values.length;
    }

    Step step(int index) {
        return steps.get(index);
    }

    double value(int index, int zone) {
        return values[index][zone];
    }

    /** Returns the length that most steps have; of several, the shortest. */
    Duration usualStep() {
        return Collections.max(
                        steps.stream()
                                .collect(Collectors.groupingBy(Step::length, TreeMap::new, Collectors.counting()))
                                .entrySet(),
                        Map.Entry.comparingByValue())
                .getKey();
    }

    /** Returns the length of all steps together. */
    Duration covered() {
        return steps.stream().map(Step::length).reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the series with an amount added to the values of all zones but one. */
    MetricSeries withSurcharge(double amount, int exceptZone) {
        double[][] raised = new double[values.length][zones.size()];
        for (int step = 0; step < values.length; step++) {
            for (int zone = 0; zone < zones.size(); zone++) {
                raised[step][zone] = values[step][zone] + (zone == exceptZone ? 0 : amount);
            }
        }
        return new MetricSeries(zones, steps, raised);
    }

    /** Takes a figure for each step, and returns figures at equal distances in time, as a chart needs them. */
    double[] evenlySpaced(double[] byStep) {
        if (steps.stream().map(Step::length).distinct().count() == 1) {
            return byStep;
        }
        int count = Math.max(steps.size(), MIN_CHART_POINTS);
        double[] spaced = new double[count];
        double distance = (double) covered().toSeconds() / count;
        long passed = 0;
        int next = 0;
        for (int step = 0; step < steps.size(); step++) {
            passed += steps.get(step).length().toSeconds();
            for (; next < count && (next + 0.5) * distance < passed; next++) {
                spaced[next] = byStep[step];
            }
        }
        return spaced;
    }

    /** Returns the series with each value too high or too low by a share. The errors are the same in every call. */
    MetricSeries withErrors(double share) {
        SplittableRandom signs = new SplittableRandom(1);
        return new MetricSeries(
                zones,
                steps,
                Arrays.stream(values)
                        .map(row -> Arrays.stream(row)
                                .map(value -> value * (signs.nextBoolean() ? 1 + share : 1 - share))
                                .toArray())
                        .toArray(double[][]::new));
    }
}
