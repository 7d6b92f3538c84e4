package io.qonnect.kb.reading;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.BuiltInMetricParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the value of any metric as people type or paste it: {@code $0.10/h}, {@code 12 ct/kWh}, {@code -3,5 €/MWh},
 * {@code 312 g/kWh}, {@code 1.8 l/kWh}. Built-in metrics are converted to their base unit; others keep their unit.
 */
public final class LenientMetricValueParser {

    /** Matches a number with an optional currency before it or an optional unit after it. */
    private static final Pattern FORM = Pattern.compile(
            "([+-]?)((?:US)?\\$|[€£]|[A-Z]{3})? ?([+-]?)([0-9]*[.,]?[0-9]+\\.?(?:[eE][+-]?[0-9]{1,3})?) ?(|[\\p{L}%°$€£¢/][\\p{L}0-9%°$€£¢/ ._-]{0,31})");

    /** Matches numbers such as {@code 1,234}, in which the comma may be a decimal comma or a thousands separator. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2},[0-9]{3}");

    private static final int MAX_LENGTH = 64;

    /** Values above this size are refused, so that no sum or product of them overflows. */
    private static final double MAX_MAGNITUDE = 1e30;

    private static final Map<String, Double> CARBON_UNITS = Map.of(
            "g/kWh",
            1.0,
            "gCO2/kWh",
            1.0,
            "gCO2e/kWh",
            1.0,
            "gCO2eq/kWh",
            1.0,
            "kg/MWh",
            1.0,
            "kg/kWh",
            1e3,
            "kgCO2/kWh",
            1e3,
            "kgCO2e/kWh",
            1e3,
            "lbs/MWh",
            0.45359237,
            "lb/MWh",
            0.45359237);

    private static final Map<String, Double> SHARES = Map.of("%", 0.01, "ratio", 1.0);

    private LenientMetricValueParser() {}

    /** Reads the value of a metric, which is given by its id. */
    public static ParsedQuantity<Amount> parse(String metric, String text) {
        Metric known = metric.equals(ServiceReading.LATENCY)
                ? Metric.LATENCY
                : Metric.byId(metric).orElse(null);
        if (known == null || known.isMoney() || known == Metric.PUE) {
            return parseLenient(metric, known, text)
                    .map(ParsedQuantity::ok)
                    .orElseGet(() -> wrong(metric, known, text));
        }
        ParsedQuantity<Amount> exact = parseStrict(known, text);
        return exact.isOk()
                ? exact
                : parseLenient(metric, known, text)
                        .map(ParsedQuantity::ok)
                        .orElse(isNegated(metric, known, text) ? negative(text, exact) : exact);
    }

    /**
     * Returns the text to store in a cluster registration for a metric value that an operator typed. Spellings that
     * earlier QONNECT releases cannot parse are rewritten in the base unit: {@code 312 g/kWh} becomes
     * {@code 312 gCO2eq/kWh}.
     */
    public static ParsedQuantity<String> toStoredForm(String metric, String text) {
        boolean exact = Metric.byId(metric)
                .filter(known -> !known.isNodeMetric()
                        || BuiltInMetricParser.parse(known, text).isOk())
                .isPresent();
        return parse(metric, text).map(amount -> exact ? text : amount.text());
    }

    /** Whether a text would be valid without its leading minus sign. */
    private static boolean isNegated(String metric, Metric known, String text) {
        return text.startsWith("-")
                && parseLenient(metric, known, text.substring(1)).isPresent();
    }

    private static ParsedQuantity<Amount> negative(String text, ParsedQuantity<Amount> exact) {
        return ParsedQuantity.wrong(text, "negative", exact.allowed());
    }

    private static ParsedQuantity<Amount> parseStrict(Metric metric, String text) {
        return BuiltInMetricParser.parse(metric, text).map(value -> new Amount(value, metric.unit()));
    }

    private static Optional<Amount> parseLenient(String metric, @Nullable Metric known, String text) {
        Matcher form = FORM.matcher(text.length() > MAX_LENGTH ? "" : normalizeTypography(text));
        if (!form.matches() || AMBIGUOUS.matcher(form.group(4)).matches()) {
            return Optional.empty();
        }
        String sign = form.group(1) + form.group(3);
        String digits = form.group(4).replace(',', '.');
        if (sign.length() > 1 || digits.indexOf('.') != digits.lastIndexOf('.')) {
            return Optional.empty();
        }
        String unit = Objects.requireNonNullElse(form.group(2), "") + form.group(5);
        return amount(
                        metric,
                        known,
                        new BigDecimal(sign + digits),
                        unit.replaceFirst(" ?\\bper ", "/").replace(" ", ""))
                .filter(amount -> Math.abs(amount.value()) <= MAX_MAGNITUDE);
    }

    /**
     * Replaces typographic characters by plain ones: the Unicode minus sign, non-breaking spaces, the subscript 2 of
     * CO2.
     */
    private static String normalizeTypography(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replace('\u2212', '-')
                .strip();
    }

    private static Optional<Amount> amount(String metric, @Nullable Metric known, BigDecimal number, String unit) {
        if (known == null) {
            return metric.equals(ServiceReading.ERRORS)
                    ? scaled(number, SHARES.get(unit), "ratio").filter(share -> share.value() <= 1)
                    : Optional.of(new Amount(number.doubleValue(), unit));
        }
        return switch (known) {
            case PUE ->
                unit.isEmpty() && number.compareTo(BigDecimal.ONE) >= 0
                        ? Optional.of(new Amount(number.doubleValue(), ""))
                        : Optional.empty();
            case EGRESS ->
                PriceUnitParser.price(number, unit, PriceUnitParser.VOLUMES, "GB")
                        .filter(price -> price.value() >= 0);
            case COST, CORE_COST, MEMORY_COST, GPU_COST ->
                PriceUnitParser.price(number, unit, PriceUnitParser.PERIODS, "h");
            case ENERGY_PRICE -> PriceUnitParser.price(number, unit, PriceUnitParser.ENERGIES, "kWh");
            case EXCHANGE_RATE -> PriceUnitParser.rate(number, unit);
            case CARBON ->
                scaled(number, CARBON_UNITS.get(unit), known.unit())
                        .or(() -> parseStrict(known, number + " " + unit).value());
            default -> parseStrict(known, number + " " + unit).value();
        };
    }

    private static Optional<Amount> scaled(BigDecimal number, @Nullable Double factor, String unit) {
        return factor == null || number.signum() < 0
                ? Optional.empty()
                : Optional.of(
                        new Amount(number.multiply(BigDecimal.valueOf(factor)).doubleValue(), unit));
    }

    private static ParsedQuantity<Amount> wrong(String metric, @Nullable Metric known, String text) {
        String allowed;
        if (known == Metric.PUE) {
            return ParsedQuantity.wrong(text, "", "it must be a number of at least 1, such as \"1.2\"");
        }
        if (known == Metric.EGRESS) {
            allowed = "it must be a price per GB or TB, such as \"0.02 EUR/GB\"";
        } else if (known != null && known.unit().equals(Metric.COST.unit())) {
            allowed = "it must be a price per hour, day or month, such as \"0.10 EUR/h\" or \"$73/month\"";
        } else if (known == Metric.ENERGY_PRICE) {
            allowed = "it must be a price per kWh or MWh, such as \"12 ct/kWh\" or \"-4.5 EUR/MWh\"";
        } else if (known == Metric.EXCHANGE_RATE) {
            allowed = "it must be a number above 0 with two currencies, such as \"0.92 EUR/USD\"";
        } else if (metric.equals(ServiceReading.ERRORS)) {
            allowed = "it must be a share from 0 to 100 %, such as \"1.5 %\" or \"0.015 ratio\"";
        } else {
            allowed = "it must be a number, with any unit after it, such as \"1.8 l/kWh\"";
        }
        String remark = text.strip().matches("[+-]?[0-9.]{1,30}") ? "a number without a unit" : "";
        return ParsedQuantity.wrong(text, remark, allowed);
    }
}
