package io.qonnect.testbed.simulation.truth;

/** The currencies in which simulated clusters are billed. */
public enum Currency {
    EUR(1),
    USD(0.92),
    GBP(1.17),
    SEK(0.088);

    private final double euros;

    Currency(double euros) {
        this.euros = euros;
    }

    /** Returns what one unit is worth in euros. */
    public double euros() {
        return euros;
    }
}
