package io.qonnect.testbed.bench;

import java.util.Map;

/**
 * Plans the warm-up of a federation. The warm-up publishes rounds of applications, starting at a low rate. When two
 * rounds in a row are not clearly faster than the best round so far, the rate doubles, up to the rate to be measured.
 * Starting at the full rate would build up a backlog, because cold JVMs need several times the CPU time of warm ones.
 * Does no I/O; not thread safe.
 */
public final class WarmUpPlan {
    static final double LOWEST = 5;

    private static final int MIN_ROUND_SIZE = 50;
    private static final double ROUND_SECONDS = 5;
    private static final double IMPROVEMENT_FACTOR = 0.9;
    private static final int STEADY_ROUNDS = 2;

    private final double target;
    private final int maxApplications;
    private double rate;
    private double best = Double.POSITIVE_INFINITY;
    private int roundsWithoutImprovement;
    private int published;
    private boolean steady;

    /**
     * Creates a warm-up plan.
     *
     * @param target rate of the measurement, in applications per second
     * @param maxApplications maximum number of applications to publish
     */
    WarmUpPlan(double target, int maxApplications) {
        this.target = target;
        this.maxApplications = maxApplications;
        this.rate = Math.min(target, LOWEST);
    }

    boolean hasNext() {
        return !steady && published < maxApplications;
    }

    /** Returns the rate of the next round, in applications per second. */
    double rate() {
        return rate;
    }

    /** Returns the number of applications of the next round. */
    int count() {
        return Math.min(maxApplications - published, (int) Math.max(MIN_ROUND_SIZE, Math.ceil(rate * ROUND_SECONDS)));
    }

    /** Returns the number of applications of all rounds so far. */
    public int published() {
        return published;
    }

    /** Adds two entries to a report: the number of published applications, and whether the latencies became steady. */
    void addTo(Map<String, Object> report) {
        report.put("warmup", published);
        report.put("warmedUp", steady);
    }

    /**
     * Records a round's latency. Once the latency has stopped improving, doubles the rate, or ends the warm-up if the
     * target rate is reached.
     *
     * @param medianMillis median time from publishing an application until its Deployments exist
     */
    void recordRound(double medianMillis) {
        published += count();
        if (medianMillis < IMPROVEMENT_FACTOR * best) {
            best = medianMillis;
            roundsWithoutImprovement = 0;
        } else if (++roundsWithoutImprovement == STEADY_ROUNDS && rate < target) {
            rate = Math.min(target, 2 * rate);
            best = Double.POSITIVE_INFINITY;
            roundsWithoutImprovement = 0;
        } else {
            steady = roundsWithoutImprovement == STEADY_ROUNDS;
        }
    }
}
