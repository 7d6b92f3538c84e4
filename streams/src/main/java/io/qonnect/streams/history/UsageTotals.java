package io.qonnect.streams.history;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds up what one application consumed and what it would have consumed without moves, until the total is written. If a
 * quantity, such as energy, is known for only one of the two sums, it counts as neither a saving nor a loss.
 */
final class UsageTotals {
    private static final MathContext DIGITS = new MathContext(6);

    private final Instant from;
    private final Map<String, Set<String>> unknown = new TreeMap<>();
    private EstimatedConsumption used = EstimatedConsumption.NONE;
    private EstimatedConsumption baseline = EstimatedConsumption.NONE;

    UsageTotals(Instant from) {
        this.from = from;
    }

    /** Adds a component's usage over the given number of hours. */
    void add(
            Resources request,
            ComponentLocations where,
            Set<String> clusters,
            HourlyConsumptionCalculator use,
            double hours) {
        EstimatedConsumption home = recordUnknowns(where.home(), use.of(request, where.home()));
        EstimatedConsumption all = home;
        for (String cluster : clusters) {
            if (!cluster.equals(where.home())) {
                // running in a second cluster during a move never counts as a saving, even at a negative price
                EstimatedConsumption second =
                        recordUnknowns(cluster, use.of(request, cluster)).map(amount -> Math.max(0, amount));
                all = all.plus(comparable(second, home, EstimatedConsumption.NONE));
            }
        }
        EstimatedConsumption first = recordUnknowns(where.first(), use.of(request, where.first()));
        used = used.plus(all.times(hours));
        baseline = baseline.plus(comparable(first, home, home).times(hours));
    }

    /**
     * Restricts an estimate to the quantities (money, energy, carbon) that are known for the component's current
     * cluster, so that missing data does not appear as a saving or a loss.
     *
     * @param amounts the estimate for another cluster
     * @param home the estimate for the current cluster; quantities that it lacks are dropped
     * @param instead supplies the quantities that {@code home} has but {@code amounts} lacks
     */
    private static EstimatedConsumption comparable(
            EstimatedConsumption amounts, EstimatedConsumption home, EstimatedConsumption instead) {
        return new EstimatedConsumption(
                home.money().isEmpty() ? Map.of() : (amounts.money().isEmpty() ? instead : amounts).money(),
                home.wattHours() == null ? null : either(amounts.wattHours(), instead.wattHours()),
                home.grams() == null ? null : either(amounts.grams(), instead.grams()));
    }

    private static @Nullable Double either(@Nullable Double amount, @Nullable Double instead) {
        return amount == null ? instead : amount;
    }

    private EstimatedConsumption recordUnknowns(String cluster, EstimatedConsumption amounts) {
        recordIfUnknown("money", cluster, amounts.money().isEmpty());
        recordIfUnknown("energy", cluster, amounts.wattHours() == null);
        recordIfUnknown("carbon", cluster, amounts.grams() == null);
        return amounts;
    }

    private void recordIfUnknown(String quantity, String cluster, boolean missing) {
        if (missing) {
            unknown.computeIfAbsent(quantity, absent -> new TreeSet<>()).add(cluster);
        }
    }

    Instant from() {
        return from;
    }

    HistoryRecord.Total total(AppKey application, Instant until) {
        EstimatedConsumption usedShort = used.map(UsageTotals::roundToDigits);
        EstimatedConsumption baselineShort = baseline.map(UsageTotals::roundToDigits);
        double seconds = Duration.between(from, until).toMillis() / 1000.0;
        return new HistoryRecord.Total(
                application, seconds, usedShort, baselineShort.equals(usedShort) ? null : baselineShort, unknown);
    }

    private static double roundToDigits(double amount) {
        return BigDecimal.valueOf(amount).round(DIGITS).doubleValue();
    }
}
