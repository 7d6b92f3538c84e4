package io.qonnect.client.history;

import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.history.SavingPart;
import java.time.Duration;
import java.util.Optional;

/** The amounts of a period, scaled to a month of 730 hours. */
public record MonthlyRate(
        EstimatedConsumption used,
        EstimatedConsumption saved,
        EstimatedConsumption savedByGain,
        EstimatedConsumption savedAgainstBestFixed) {
    /** The shortest time that gives a rate. Prices and carbon follow the day, and a report on one day lacks its last minutes. */
    public static final Duration MIN_COUNTED = Duration.ofHours(23);

    private static final Duration MONTH = Duration.ofHours(730);

    /** Returns the rate of a line that counts the given time; empty = that time is too short. */
    static Optional<MonthlyRate> of(Savings.Line line, Duration counted) {
        if (counted.compareTo(MIN_COUNTED) < 0) {
            return Optional.empty();
        }
        double factor = (double) MONTH.toMillis() / counted.toMillis();
        return Optional.of(new MonthlyRate(
                line.used().times(factor),
                line.saved().times(factor),
                line.savedBy(SavingPart.gain).times(factor),
                line.bestFixed().saved().times(factor)));
    }
}
