package io.qonnect.qos.objective;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats amounts with their units for messages. */
public final class AmountFormatter {
    private static final double MAX_PERCENT_BELOW_100 = 99.9;
    private static final double SMALLEST_PERCENT = 0.1;

    private static final String[] BINARY = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};
    private static final String[] DECIMAL = {"", "k", "M", "G", "T", "P"};

    /**
     * Maximum number of additional digits. Together with the three standard digits, this distinguishes any two
     * different doubles.
     */
    private static final int MAX_EXTRA_DIGITS = 14;

    /** Relative difference above which two values are certain to differ in their first three digits. */
    private static final double DISTINCT_THRESHOLD = 0.1;

    private AmountFormatter() {}

    /**
     * Formats a value with its unit. Bytes are shown in KiB or larger units, bit/s in kbit/s or larger units, and
     * millicores ({@code m}) as cores. Other values get two decimals, or three significant digits if they are below 1.
     */
    public static String text(double value, String unit) {
        return text(value, unit, 0);
    }

    /** Formats a value with enough digits to tell it from another value of the same unit. */
    public static String textDistinctFrom(double value, String unit, double other) {
        if (Math.abs(value - other) > DISTINCT_THRESHOLD * Math.max(Math.abs(value), Math.abs(other))) {
            return text(value, unit, 0);
        }
        int more = 0;
        while (more < MAX_EXTRA_DIGITS
                && value != other
                && text(value, unit, more).equals(text(other, unit, more))) {
            more++;
        }
        return text(value, unit, more);
    }

    private static String text(double value, String unit, int more) {
        return switch (unit) {
            case "B" -> scaled(value, 1024, BINARY, "", more);
            case "bit/s" -> scaled(value, 1000, DECIMAL, "bit/s", more);
            case "m" -> plain(value / 1000, more) + " cores";
            case "" -> number(value, more);
            default -> number(value, more) + " " + unit;
        };
    }

    /** Formats a number with two decimals, or three significant digits below 1; never in exponent form. */
    public static String number(double value) {
        return number(value, 0);
    }

    private static String number(double value, int more) {
        double size = Math.abs(value);
        if (size >= 1 || size == 0) {
            return String.format(Locale.ROOT, "%." + (2 + more) + "f", value);
        }
        return plain(value, more);
    }

    /** Formats a number with three significant digits plus {@code more} additional digits, without trailing zeros. */
    private static String plain(double value, int more) {
        return new BigDecimal(value)
                .round(new MathContext(3 + more, RoundingMode.HALF_UP))
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String scaled(double value, double step, String[] prefixes, String unit, int more) {
        double scaled = value;
        int i = 0;
        while (Math.abs(scaled) >= step && i < prefixes.length - 1) {
            scaled /= step;
            i++;
        }
        return plain(scaled, more) + " " + prefixes[i] + unit;
    }

    /** Formats a percentage with one decimal. A value just below 100 is not rounded up to 100. */
    public static String percent(double percent) {
        double shown = percent < 100 ? Math.min(percent, MAX_PERCENT_BELOW_100) : percent;
        return String.format(Locale.ROOT, "%.1f %%", shown);
    }

    /** Whether two values are less than 0.1 % apart, which is too little to show both. */
    public static boolean isNearlyEqual(double value, double other) {
        return value == other
                || 100 * Math.abs(value - other) < SMALLEST_PERCENT * Math.max(Math.abs(value), Math.abs(other));
    }

    /** Formats a value for a sentence: three significant digits, all digits before the point, no trailing zeros. */
    public static String brief(double value, String unit) {
        return brief(value, unit, 0);
    }

    /**
     * Formats a value as {@link #brief(double, String)} does, with a further digit only if {@code other} would read the
     * same. Callers show two values only if these are not {@link #isNearlyEqual nearly equal}.
     */
    public static String briefBeside(double value, String unit, double other) {
        int more = 0;
        while (!isNearlyEqual(value, other) && brief(value, unit, more).equals(brief(other, unit, more))) {
            more++;
        }
        return brief(value, unit, more);
    }

    private static String brief(double value, String unit, int more) {
        if (unit.equals("B") || unit.equals("bit/s")) {
            return text(value, unit, more);
        }
        double shown = unit.equals("m") ? value / 1000 : value;
        BigDecimal exact = new BigDecimal(shown);
        String digits = plain(shown, Math.max(more, exact.precision() - exact.scale() - 3));
        if (unit.equals("m")) {
            return digits + (digits.equals("1") ? " core" : " cores");
        }
        return unit.isEmpty() ? digits : digits + " " + unit;
    }

    /** Formats the size of a difference, in per cent. One that is too small to print reads "less than 0.1 %". */
    public static String difference(double percent) {
        return percent < SMALLEST_PERCENT ? "less than " + percent(SMALLEST_PERCENT) : percent(percent);
    }
}
