package io.qonnect.testbed.bench;

/**
 * Raises a rate step by step, by a constant factor, until a step fails twice in a row. A failed step is repeated,
 * because a single failure may be caused by noise on the machine.
 */
final class SustainableRateSearch {
    private static final int TRIES = 2;

    private final double factor;
    private final double maxRate;
    private double rate;
    private double sustained;
    private int failures;

    /**
     * Creates a sequence of rates.
     *
     * @param start rate of the first step, per second
     * @param factor factor between two steps, above 1
     * @param maxRate highest rate to try
     */
    SustainableRateSearch(double start, double factor, double maxRate) {
        if (!(start > 0 && factor > 1 && maxRate >= start)) {
            throw new IllegalArgumentException("steps from " + start + " by " + factor + " up to " + maxRate);
        }
        this.rate = start;
        this.factor = factor;
        this.maxRate = maxRate;
    }

    /** Returns whether there is another step to try. */
    boolean hasNext() {
        return !limitFound() && rate <= maxRate;
    }

    /** Returns the rate of the current step, per second. */
    double rate() {
        return rate;
    }

    /** Raises the rate if the current step passed. Otherwise counts a failure and keeps the rate. */
    void recordResult(boolean passed) {
        if (passed) {
            sustained = rate;
            rate *= factor;
            failures = 0;
        } else {
            failures++;
        }
    }

    /** Returns the highest rate that passed; 0 if none did. */
    double sustained() {
        return sustained;
    }

    /** Returns whether the limit was found, that is, a step failed twice. */
    boolean limitFound() {
        return failures == TRIES;
    }
}
