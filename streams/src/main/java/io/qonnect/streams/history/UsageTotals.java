package io.qonnect.streams.history;

import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.TrafficUse;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.traffic.TrafficCharge;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adds up what one application consumed and what it would have consumed without moves, until the total is written. If a quantity, such as energy, is known for only one of the two sums, it counts as neither a saving nor a loss.
 */
final class UsageTotals {
    private static final MathContext DIGITS = new MathContext(6);

    private final Instant from;
    private final UsageNoteCollector notes = new UsageNoteCollector();
    private final FixedClusterTotals fixed = new FixedClusterTotals();
    private final Map<SavingPart, EstimatedConsumption> savedBy = new EnumMap<>(SavingPart.class);
    private EstimatedConsumption used = EstimatedConsumption.NONE;
    private EstimatedConsumption baseline = EstimatedConsumption.NONE;
    private TrafficUse traffic = TrafficUse.NONE;
    private TrafficUse baselineTraffic = TrafficUse.NONE;

    UsageTotals(Instant from) {
        this.from = from;
    }

    /** Adds a component's usage over the given number of hours. */
    void add(RunningComponent component, HourlyRates rates, double hours) {
        ComponentLocations where = component.where();
        ChargeTable table = rates.tableOf(component);
        Function<String, Charge> chargeIn =
                cluster -> notes.noted(component.nameOf(cluster), table.chargeIn(cluster, rates.clusters()));
        boolean elastic = rates.clusters().isElastic(where.first());
        SavingPart idlePart = elastic ? SavingPart.ifNodesGo : SavingPart.attributed;

        Charge home = chargeIn.apply(where.home());
        EstimatedConsumption all = home.total();
        for (String cluster : component.clusters()) {
            if (!cluster.equals(where.home())) {
                Charge second = chargeIn.apply(cluster);
                EstimatedConsumption added = ofSecondCopy(second.total(), home.total());
                all = all.plus(added);
                save(partOf(where.movingFor()), added, -hours);
                save(idlePart, ofSecondCopy(second.idle(), home.idle()), -hours);
            }
        }

        Charge first = chargeIn.apply(where.first());
        EstimatedConsumption stayed = comparable(first.total(), home.total(), home.total());
        if (!where.first().equals(where.home())) {
            notes.noteLeftBehind(where.first(), elastic);
            save(idlePart, comparable(first.idle(), home.idle(), home.idle()).minus(home.idle()), hours);
        }
        String chosen = where.chosen();
        if (chosen == null) {
            save(SavingPart.unclassified, stayed.minus(home.total()), hours);
        } else if (chosen.equals(where.home())) {
            save(SavingPart.gain, stayed.minus(home.total()), hours);
        } else {
            // where the chosen cluster has no value, moves for gain get no credit
            EstimatedConsumption known =
                    comparable(chargeIn.apply(chosen).total(), first.total(), EstimatedConsumption.NONE);
            divideSaving(stayed, comparable(known, home.total(), stayed), home.total(), hours);
        }

        used = used.plus(all.times(hours));
        EstimatedConsumption atOnce = where.atOnce() == null ? stayed : comparable(where.atOnce(), stayed, stayed);
        if (where.atOnce() != null) {
            save(SavingPart.waiting, atOnce.minus(stayed), hours);
        }
        baseline = baseline.plus(atOnce.times(hours));
        if (component.isSpread()) {
            notes.noteSpread();
        } else {
            notes.noteCandidates(table);
            fixed.add(component, table, home, all, hours);
        }
    }

    /** Adds a connection's traffic over the given number of hours. Call this after its components were added. */
    void add(RunningCall call, HourlyRates rates, double hours) {
        TrafficCharge paid = notes.noted(call.perHour(rates.traffic(), ComponentLocations::home), call.caller());
        TrafficCharge first = notes.noted(call.perHour(rates.traffic(), ComponentLocations::first), call.caller());
        boolean known = paid.unpriced().isEmpty() && first.unpriced().isEmpty();
        TrafficUse actual = new TrafficUse(paid.gigabytes(), paid.money());
        TrafficUse stayed = new TrafficUse(first.gigabytes(), (known ? first : paid).money());
        traffic = traffic.plus(actual.times(hours));
        baselineTraffic = baselineTraffic.plus(stayed.times(hours));
        used = used.plus(actual.price().times(hours));
        baseline = baseline.plus(stayed.price().times(hours));

        if (!call.hasKnownCauses()) {
            save(SavingPart.unclassified, stayed.price().minus(actual.price()), hours);
        } else if (known) {
            TrafficCharge chosen = call.perHour(rates.traffic(), where -> Objects.requireNonNull(where.chosen()));
            EstimatedConsumption unforced =
                    chosen.unpriced().isEmpty() ? new EstimatedConsumption(chosen.money(), null, null) : stayed.price();
            divideSaving(stayed.price(), unforced, actual.price(), hours);
        }
        if (paid.unpriced().isEmpty()
                && !call.caller().isSpread()
                && !call.called().isSpread()) {
            fixed.add(call, paid, rates, hours);
        }
    }

    /**
     * Divides a saving between moves for gain and forced moves.
     *
     * @param stayed the hourly amounts without any move
     * @param unforced the hourly amounts without the forced moves since the last move for gain
     */
    private void divideSaving(
            EstimatedConsumption stayed, EstimatedConsumption unforced, EstimatedConsumption actual, double hours) {
        save(SavingPart.gain, stayed.minus(unforced), hours);
        save(SavingPart.forced, unforced.minus(actual), hours);
    }

    private void save(SavingPart part, EstimatedConsumption perHour, double hours) {
        if (perHour.hasAmount()) {
            savedBy.merge(part, perHour.times(hours), EstimatedConsumption::plus);
        }
    }

    private static SavingPart partOf(@Nullable MoveCause cause) {
        if (cause == MoveCause.Gain) {
            return SavingPart.gain;
        }
        return cause != null && cause.isForced() ? SavingPart.forced : SavingPart.unclassified;
    }

    /** Returns what the second copy of a move adds. That is never a saving, even at a negative price. */
    private static EstimatedConsumption ofSecondCopy(EstimatedConsumption amounts, EstimatedConsumption home) {
        return comparable(amounts.map(amount -> Math.max(0, amount)), home, EstimatedConsumption.NONE);
    }

    Instant from() {
        return from;
    }

    /**
     * Returns the record of this period.
     *
     * @param listed how many clusters a comparison with fixed clusters may list
     */
    HistoryRecord.Total total(AppKey application, Instant until, int listed) {
        EstimatedConsumption usedShort = used.map(UsageTotals::roundToDigits);
        EstimatedConsumption baselineShort = baseline.map(UsageTotals::roundToDigits);
        Map<SavingPart, EstimatedConsumption> parts = new EnumMap<>(savedBy);
        parts.replaceAll((part, amounts) -> amounts.map(UsageTotals::roundToDigits));
        return new HistoryRecord.Total(
                application,
                Duration.between(from, until).toMillis() / 1000.0,
                usedShort,
                baselineShort.equals(usedShort) ? null : baselineShort,
                notes.unknown(),
                parts,
                traffic.map(UsageTotals::roundToDigits),
                baselineTraffic.map(UsageTotals::roundToDigits),
                fixed.comparisons(listed, UsageTotals::roundToDigits),
                notes.notes());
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

    private static double roundToDigits(double amount) {
        return BigDecimal.valueOf(amount).round(DIGITS).doubleValue();
    }
}
