package io.qonnect.testbed.simulation.truth;

/** What a simulated application wants to have least of. The names are those of the weights. */
public enum Goal {
    cost,
    energy,
    carbon;

    /** Returns the goal's part of hourly amounts, in EUR/h, W or g/h. */
    public double of(Amounts perHour) {
        return switch (this) {
            case cost -> perHour.euros();
            case energy -> 1000 * perHour.kilowattHours();
            case carbon -> perHour.grams();
        };
    }
}
