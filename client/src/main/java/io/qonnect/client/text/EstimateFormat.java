package io.qonnect.client.text;

import io.qonnect.qos.objective.AmountFormatter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;

/** Formats estimates, whose magnitude ranges from millionths to millions. */
public final class EstimateFormat {
    private static final Map<String, List<String>> MULTIPLES =
            Map.of("Wh", List.of("µWh", "mWh", "Wh", "kWh", "MWh"), "g", List.of("µg", "mg", "g", "kg", "t"));

    /** How many of a unit's {@link #MULTIPLES} are smaller than the unit. */
    private static final int BELOW_ONE = 2;

    private EstimateFormat() {}

    /**
     * Rounds to four significant digits, but keeps all digits before the decimal point: {@code 0.001235},
     * {@code 27.61}, {@code 12346}.
     */
    public static String rounded(double value) {
        return Math.abs(value) >= 1000
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(4))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    /** Returns {@code 12.5 %} for 0.125. */
    public static String percent(double share) {
        return AmountFormatter.percent(100 * share);
    }

    /**
     * Formats an amount with the multiple of its unit that needs the fewest zeros, such as {@code 35.24 mg} or {@code 1.2 t}.
     *
     * @param unit {@code Wh}, {@code g} or a currency, which has no multiples
     */
    public static String amount(double value, String unit) {
        List<String> multiples = MULTIPLES.get(unit);
        if (multiples == null || value == 0) {
            return rounded(value) + " " + DisplayFormatter.plain(unit);
        }
        int step = Math.max(
                -BELOW_ONE,
                Math.min(
                        multiples.size() - BELOW_ONE - 1,
                        Math.floorDiv((int) Math.floor(Math.log10(Math.abs(value))), 3)));
        return rounded(value / Math.pow(1000, step)) + " " + multiples.get(step + BELOW_ONE);
    }
}
