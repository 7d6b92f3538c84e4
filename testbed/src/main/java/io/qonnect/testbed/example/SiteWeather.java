package io.qonnect.testbed.example;

import java.util.SplittableRandom;

/**
 * The sun and wind of a site, and the prices and carbon that follow from them. Each value is a function of the hour
 * since 1970 that repeats weekly, so a forecast continues the past without a seam, whenever the example starts.
 */
final class SiteWeather {
    private static final int HOURS_OF_WEEK = 168;

    private final ExampleCluster cluster;
    private final double[] phases;

    SiteWeather(ExampleCluster cluster) {
        this.cluster = cluster;
        phases = new SplittableRandom(cluster.name().hashCode()).doubles(6).toArray();
    }

    /** Returns grams of CO2 for a kWh. */
    double carbon(long hour) {
        return Math.round(cluster.grid().carbon() * (1 - renewableShare(hour)) * (1 + 0.08 * demand(hour)));
    }

    /** Returns EUR for a kWh. */
    double electricityPrice(long hour) {
        return rounded(cluster.grid().price() * (1 - 0.6 * renewableShare(hour)) * (1 + 0.15 * demand(hour)));
    }

    /** Returns EUR for a node and hour. A spot price falls with the price of power, and swings with other customers' load. */
    double nodePrice(long hour) {
        double usual = cluster.nodes().price();
        return Boolean.TRUE.equals(cluster.nodes().spot())
                ? rounded(usual
                        * (1.15 - 0.55 * renewableShare(hour))
                        * (1 + 0.16 * wave(hour, 4, 4) + 0.08 * wave(hour, 9, 5)))
                : usual;
    }

    private double renewableShare(long hour) {
        double clearSky = 0.85 + 0.15 * wave(hour, 2, 0);
        double sun = Math.max(0, Math.sin(Math.PI * (solarHour(hour) - 6) / 12)) * clearSky;
        double wind = 0.5 + 0.3 * wave(hour, 3, 1) + 0.15 * wave(hour, 5, 2) + 0.05 * wave(hour, 13, 3);
        return cluster.grid().sun() * sun + cluster.grid().wind() * wind;
    }

    /** Returns the demand for power, from -1 at four in the morning to 1 in the late afternoon. */
    private double demand(long hour) {
        return Math.cos(2 * Math.PI * (solarHour(hour) - 16) / 24);
    }

    private double solarHour(long hour) {
        return hour % 24 + 0.5 + cluster.longitude() / 15;
    }

    private double wave(long hour, int timesPerWeek, int phase) {
        return Math.sin(2 * Math.PI * ((double) (hour % HOURS_OF_WEEK) * timesPerWeek / HOURS_OF_WEEK + phases[phase]));
    }

    private static double rounded(double euros) {
        return Math.round(euros * 1000) / 1000.0;
    }
}
