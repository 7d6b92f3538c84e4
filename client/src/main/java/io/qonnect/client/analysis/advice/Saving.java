package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.store.usage.MonthlyRate;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a change would save in a month.
 *
 * @param unit the unit of the quantity for which the change is advised: a currency, {@code Wh} or {@code g}
 * @param share the part of that quantity that the changed applications would save
 * @param perMonth the saving in every quantity; a loss is negative
 * @param tradeOff the unit of the money, or else the carbon, of which the change adds more than a trifle; null = there is none
 * @param days the days of history that the amounts rest on; 0 = only the present values, for which texts give no monthly figure
 */
public record Saving(
        String unit,
        double share,
        EstimatedConsumption perMonth,
        @Nullable String tradeOff,
        int days) {
    /** The share of an application's use below which a saving is a trifle. */
    private static final double MIN_SHARE = 0.02;

    /** The monthly amounts below which a saving is a trifle: 5 of any currency, 5 kWh and 1 kg. */
    private static final Map<String, Double> MIN_AMOUNTS = Map.of("money", 5.0, "energy", 5_000.0, "carbon", 1_000.0);

    /** More digits would feign a precision that a projection lacks. */
    private static final MathContext DIGITS = new MathContext(3);

    private static final Map<String, Objective> OBJECTIVES =
            Map.of("money", Objective.cost, "energy", Objective.energy, "carbon", Objective.carbon);

    /**
     * Returns the saving of an answer in the quantity of which the largest share is saved. Only quantities that the
     * applications weigh count, because their owners did not ask for the others. Empty = it saves only trifles.
     */
    static Optional<Saving> of(WhatIfAnswer answer, int days, Predicate<Objective> weighed) {
        EstimatedConsumption saved = MonthlyRate.ofHour(answer.change()).map(amount -> 0.0 - amount);
        Map<String, Double> used = MonthlyRate.ofHour(answer.before()).byUnit();
        // a move between currencies would look like a saving of the whole price in one of them
        boolean oneCurrency =
                saved.money().values().stream().filter(amount -> amount != 0).count() <= 1;
        String tradeOff = saved.byUnit().entrySet().stream()
                .filter(amount -> !amount.getKey().equals(EstimatedConsumption.WATT_HOURS)
                        && isLarge(amount.getKey(), -amount.getValue())
                        && -amount.getValue() >= MIN_SHARE * used.getOrDefault(amount.getKey(), 0.0))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
        return saved.byUnit().entrySet().stream()
                .filter(amount -> oneCurrency || !saved.money().containsKey(amount.getKey()))
                .filter(amount -> counts(amount.getKey(), amount.getValue(), weighed)
                        && used.getOrDefault(amount.getKey(), 0.0) > 0)
                .map(amount -> new Saving(
                        amount.getKey(),
                        amount.getValue() / used.getOrDefault(amount.getKey(), 0.0),
                        saved,
                        tradeOff,
                        days))
                .filter(saving -> saving.share >= MIN_SHARE)
                .max(Comparator.comparingDouble(Saving::share));
    }

    /** Whether an application uses enough of something that it weighs for a saving to be more than a trifle. */
    static boolean isPossible(EstimatedConsumption perHour, Predicate<Objective> weighed) {
        return MonthlyRate.ofHour(perHour).byUnit().entrySet().stream()
                .anyMatch(amount -> counts(amount.getKey(), amount.getValue(), weighed));
    }

    private static boolean counts(String unit, double monthly, Predicate<Objective> weighed) {
        return isLarge(unit, monthly)
                && weighed.test(Objects.requireNonNull(OBJECTIVES.get(EstimatedConsumption.quantityOf(unit))));
    }

    private static boolean isLarge(String unit, double monthly) {
        return monthly >= Objects.requireNonNull(MIN_AMOUNTS.get(EstimatedConsumption.quantityOf(unit)));
    }

    /** Returns the part of a use per hour that is saved, less the part of its money or carbon that is added; from 0 to 1. */
    double netShareOf(EstimatedConsumption perHour) {
        Map<String, Double> used = MonthlyRate.ofHour(perHour).byUnit();
        ToDoubleFunction<String> share = of -> {
            double amount = Math.abs(perMonth.byUnit().getOrDefault(of, 0.0));
            return amount / Math.max(amount, used.getOrDefault(of, 0.0));
        };
        return Math.max(0, share.applyAsDouble(unit) - (tradeOff == null ? 0 : share.applyAsDouble(tradeOff)));
    }

    /** Returns words such as {@code saves 31 % of the carbon}. */
    String phrase() {
        String quantity = EstimatedConsumption.quantityOf(unit);
        return "saves " + Math.round(100 * share) + " % of the " + (quantity.equals("money") ? "cost" : quantity);
    }

    /** Returns words such as {@code , but adds 20 EUR a month} for a trade-off; otherwise nothing. */
    String price() {
        return tradeOff == null
                ? ""
                : ", but adds " + text(tradeOff, perMonth.byUnit().getOrDefault(tradeOff, 0.0)) + period();
    }

    private String period() {
        return days == 0 ? " an hour" : " a month";
    }

    private String text(String other, double amount) {
        double size = BigDecimal.valueOf(Math.abs(amount) / (days == 0 ? (double) MonthlyRate.MONTH.toHours() : 1))
                .round(DIGITS)
                .doubleValue();
        if (!perMonth.money().containsKey(other)) {
            return EstimateFormat.amount(size, other) + " of " + EstimatedConsumption.quantityOf(other);
        }
        return size < 1000 ? EstimateFormat.amount(size, other) : String.format(Locale.ROOT, "%,.0f %s", size, other);
    }

    /** Returns a sentence with the amounts. It names every loss, and the further savings that are no trifles. */
    String sentence() {
        List<String> less = new ArrayList<>();
        List<String> more = new ArrayList<>();
        perMonth.byUnit().forEach((other, amount) -> {
            String text = text(other, amount);
            if (amount < 0) {
                more.add(text);
            } else if (isLarge(other, amount)) {
                less.add(other.equals(unit) ? 0 : less.size(), text);
            }
        });
        return (days == 0
                        ? "At the present values"
                        : "At the values of the last " + DisplayFormatter.count(days, "day"))
                + " that saves " + AdviceWords.and(less) + period()
                + (more.isEmpty() ? "" : ", and adds " + AdviceWords.and(more)) + ".";
    }
}
