package io.qonnect.client.store.usage;

import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Instant;
import java.util.List;

/**
 * The sums of a calendar month in UTC, as far as the month lies in the period of a report.
 *
 * @param month such as {@code 2026-05}
 * @param countedSeconds the time for which any application has totals
 */
public record SavingsMonth(
        String month,
        Instant countedFrom,
        Instant countedUntil,
        long countedSeconds,
        Sums total,
        List<Sums> namespaces) {
    /** The sums of a namespace, or of all. The fields are those of {@link Savings.Line}. */
    public record Sums(
            String name,
            EstimatedConsumption used,
            EstimatedConsumption baseline,
            EstimatedConsumption saved,
            EstimatedConsumption savedByChoice,
            EstimatedConsumption savedByForcedMoves,
            int outagesAvoided) {
        public static Sums of(Savings.Line line) {
            return new Sums(
                    line.name(),
                    line.used(),
                    line.baseline(),
                    line.saved(),
                    line.savedByChoice(),
                    line.savedBy(SavingPart.forced),
                    line.outagesAvoided());
        }
    }
}
