package io.qonnect.kb.quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the units of prices, such as {@code $/h}, {@code ct/kWh} or {@code CHF per month}, and names their currencies.
 */
public final class PriceUnitParser {

    /** Hours in each period. A month has the 730 hours that cloud providers bill. */
    public static final Map<String, Double> PERIODS =
            Map.of("h", 1.0, "hr", 1.0, "hour", 1.0, "d", 24.0, "day", 24.0, "mo", 730.0, "month", 730.0);

    public static final Map<String, Double> ENERGIES = Map.of("Wh", 1e-3, "kWh", 1.0, "kwh", 1.0, "MWh", 1e3);

    /** Gigabytes in each amount of data. */
    public static final Map<String, Double> VOLUMES =
            Map.of("MB", 1e-3, "GB", 1.0, "GiB", 1.073741824, "TB", 1e3, "TiB", 1099.511627776);

    private static final Map<String, String> SIGNS = Map.of("$", "USD", "US$", "USD", "€", "EUR", "£", "GBP");
    private static final Map<String, String> HUNDREDTHS = Map.of("ct", "EUR", "Cent", "EUR", "¢", "USD", "p", "GBP");
    private static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

    private PriceUnitParser() {}

    /** Returns the currency of a base unit: {@code USD} for {@code USD/h}. */
    public static String currency(String unit) {
        int slash = unit.indexOf('/');
        return slash < 0 ? unit : unit.substring(0, slash);
    }

    /**
     * Converts a price to whole currency units per {@code base}: {@code 12 ct/kWh} becomes {@code 0.12 EUR/kWh}.
     * {@code per} gives the size, in base units, of each unit allowed after the slash. Returns empty for an unknown
     * currency or unit.
     */
    public static Optional<Amount> price(BigDecimal number, String unit, Map<String, Double> per, String base) {
        String[] parts = unit.split("/", -1);
        Double size = parts.length == 2 ? per.get(parts[1]) : null;
        if (size == null) {
            return Optional.empty();
        }
        String ofHundredths = HUNDREDTHS.get(parts[0]);
        double value = (ofHundredths == null ? number : number.movePointLeft(2))
                .divide(BigDecimal.valueOf(size), MathContext.DECIMAL64)
                .doubleValue();
        return Optional.ofNullable(ofHundredths)
                .or(() -> code(parts[0]))
                .map(code -> new Amount(value, code + "/" + base));
    }

    /** Parses an exchange rate such as {@code 0.92 EUR/USD}; empty = not a valid rate. */
    public static Optional<Amount> rate(BigDecimal number, String unit) {
        List<String> codes = Arrays.stream(unit.split("/", -1))
                .map(part -> code(part).orElse(""))
                .toList();
        boolean valid =
                codes.size() == 2 && !codes.contains("") && !codes.get(0).equals(codes.get(1));
        return valid && number.doubleValue() > 0
                ? Optional.of(new Amount(number.doubleValue(), String.join("/", codes)))
                : Optional.empty();
    }

    private static Optional<String> code(String written) {
        return Optional.of(SIGNS.getOrDefault(written, written.toUpperCase(Locale.ROOT)))
                .filter(CODES::contains);
    }
}
