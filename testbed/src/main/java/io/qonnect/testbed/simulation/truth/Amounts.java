package io.qonnect.testbed.simulation.truth;

/** Money, energy, emissions and data between clusters, as a sum or per hour. */
public record Amounts(double euros, double kilowattHours, double grams, double gigabytes) {
    public static final Amounts ZERO = new Amounts(0, 0, 0, 0);

    public Amounts plus(Amounts other) {
        return new Amounts(
                euros + other.euros,
                kilowattHours + other.kilowattHours,
                grams + other.grams,
                gigabytes + other.gigabytes);
    }

    public Amounts times(double factor) {
        return new Amounts(euros * factor, kilowattHours * factor, grams * factor, gigabytes * factor);
    }
}
