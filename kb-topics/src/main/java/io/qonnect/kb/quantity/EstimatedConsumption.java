package io.qonnect.kb.quantity;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Estimated money, energy and carbon.
 *
 * @param money by currency; empty = not known
 * @param wattHours null = not known
 * @param grams gCO2eq; null = not known
 */
public record EstimatedConsumption(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> money,
        @Nullable Double wattHours,
        @Nullable Double grams) {

    public static final EstimatedConsumption NONE = new EstimatedConsumption(Map.of(), null, null);

    public EstimatedConsumption {
        if (money == null) {
            money = Map.of();
        }
        // a gateway holds many of these records, and nearly all have one currency
        money = money.size() <= 1 ? Map.copyOf(money) : Collections.unmodifiableMap(new TreeMap<>(money));
    }

    /** The key of energy in {@link #byUnit}. */
    public static final String WATT_HOURS = "Wh";

    /** The key of carbon in {@link #byUnit}. */
    public static final String GRAMS = "g";

    /** Returns an estimate that knows one amount, in a unit as {@link #byUnit} names it. */
    public static EstimatedConsumption of(String unit, double amount) {
        return switch (unit) {
            case WATT_HOURS -> new EstimatedConsumption(Map.of(), amount, null);
            case GRAMS -> new EstimatedConsumption(Map.of(), null, amount);
            default -> new EstimatedConsumption(Map.of(unit, amount), null, null);
        };
    }

    /** Returns {@code money}, {@code energy} or {@code carbon} for a unit as {@link #byUnit} names it. */
    public static String quantityOf(String unit) {
        return switch (unit) {
            case WATT_HOURS -> "energy";
            case GRAMS -> "carbon";
            default -> "money";
        };
    }

    /** Returns the known amounts by unit: a currency, {@link #WATT_HOURS} or {@link #GRAMS}. */
    public Map<String, Double> byUnit() {
        Map<String, Double> amounts = new LinkedHashMap<>(money);
        if (wattHours != null) {
            amounts.put(WATT_HOURS, wattHours);
        }
        if (grams != null) {
            amounts.put(GRAMS, grams);
        }
        return amounts;
    }

    /** Whether any known amount differs from 0. */
    public boolean hasAmount() {
        return (wattHours != null && wattHours != 0)
                || (grams != null && grams != 0)
                || money.values().stream().anyMatch(amount -> amount != 0);
    }

    /** Returns the sum of both estimates. Unknown amounts are left out of the sum. */
    public EstimatedConsumption plus(EstimatedConsumption other) {
        return new EstimatedConsumption(
                sum(money, other.money), sum(wattHours, other.wattHours), sum(grams, other.grams));
    }

    public EstimatedConsumption minus(EstimatedConsumption other) {
        return plus(other.times(-1));
    }

    public EstimatedConsumption times(double factor) {
        return map(amount -> amount * factor);
    }

    /** Returns this estimate with a function applied to every known amount. */
    public EstimatedConsumption map(DoubleUnaryOperator change) {
        return new EstimatedConsumption(
                map(money, change),
                wattHours == null ? null : change.applyAsDouble(wattHours),
                grams == null ? null : change.applyAsDouble(grams));
    }

    /** Changes the amounts of money. Score does so thousands of times in each sample, so one currency takes a short cut. */
    private static Map<String, Double> map(Map<String, Double> money, DoubleUnaryOperator change) {
        if (money.size() == 1) {
            Map.Entry<String, Double> only = money.entrySet().iterator().next();
            return Map.of(only.getKey(), change.applyAsDouble(only.getValue()));
        }
        Map<String, Double> changed = new HashMap<>(money);
        changed.replaceAll((currency, amount) -> change.applyAsDouble(amount));
        return changed;
    }

    private static Map<String, Double> sum(Map<String, Double> one, Map<String, Double> other) {
        if (one.size() == 1 && other.size() == 1) {
            Map.Entry<String, Double> only = one.entrySet().iterator().next();
            Double added = other.get(only.getKey());
            if (added != null) {
                return Map.of(only.getKey(), only.getValue() + added);
            }
        }
        Map<String, Double> sum = new HashMap<>(one);
        other.forEach((currency, amount) -> sum.merge(currency, amount, Double::sum));
        return sum;
    }

    private static @Nullable Double sum(@Nullable Double one, @Nullable Double other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one + other;
    }
}
