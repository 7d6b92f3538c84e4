package io.qonnect.client.store.usage;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.util.Optional;

/** The amounts of a period, scaled to a month of 730 hours.
 *
 * @param countedSeconds the time from which the rate is projected
 * @param rough whether that time is too short to cover the course of prices and carbon over a day
 */
public record MonthlyRate(
        EstimatedConsumption used,
        EstimatedConsumption saved,
        EstimatedConsumption savedByGain,
        EstimatedConsumption savedAgainstBestFixed,
        EstimatedConsumption baseline,
        EstimatedConsumption savedByChoice,
        EstimatedConsumption savedByForcedMoves,
        EstimatedConsumption savedByWaiting,
        long countedSeconds,
        boolean rough) {

    private static final Duration MIN_COUNTED = Duration.ofMinutes(1);

    /** The time that counts as a whole day. A report on 24 hours lacks the last minutes, whose totals are not written yet. */
    private static final Duration NEARLY_A_DAY = Duration.ofHours(23);

    public static final Duration MONTH = Duration.ofHours(730);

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
                line.bestFixed().saved().times(factor),
                line.baseline().times(factor),
                line.savedByChoice().times(factor),
                line.savedBy(SavingPart.forced).times(factor),
                line.savedBy(SavingPart.waiting).times(factor),
                counted.toSeconds(),
                counted.compareTo(NEARLY_A_DAY) < 0));
    }

    /** Returns the counted time in words, such as {@code 7 days}. */
    public String basis() {
        return DisplayFormatter.count(
                Math.round((double) countedSeconds / Duration.ofDays(1).toSeconds()), "day");
    }

    /** Returns what an hourly use adds up to in a month. */
    public static EstimatedConsumption ofHour(EstimatedConsumption perHour) {
        return perHour.times((double) MONTH.toHours());
    }
}
