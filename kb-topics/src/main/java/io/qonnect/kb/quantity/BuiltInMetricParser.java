package io.qonnect.kb.quantity;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.report.NodeReading;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses metric values with units: {@code "2.4 W"}, {@code "0.0024 kWh/h"}, {@code "16.3884 EUR/h"}, {@code "5
 * Gbit/s"}, {@code "312 gCO2eq/kWh"}, {@code "12.5 ms"}, {@code "6"} or {@code "100m"} CPUs, {@code "1.5Gi"}. Invalid
 * text yields a problem, never a value.
 */
public final class BuiltInMetricParser {
    private static final Pattern FORM = Pattern.compile(
            "([+-]?(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(?:[eE][+-]?[0-9]{1,4})?) *([A-Za-z][A-Za-z0-9/]*)?");
    private static final int MAX_LENGTH = 64;

    private BuiltInMetricParser() {}

    /** Parses a number with a unit. The result is converted to the metric's unit, and is finite and at least 0. */
    public static ParsedQuantity<Double> parse(Metric metric, String text) {
        return switch (metric) {
            case POWER, IDLE_POWER, CORE_POWER, MEMORY_POWER, GPU_POWER -> withUnit(text, Unit.POWER, "2.4 W");
            case COST -> withUnit(text, Unit.PRICE, "16.3884 EUR/h");
            case BANDWIDTH -> withUnit(text, Unit.BANDWIDTH, "5 Gbit/s");
            case CARBON -> withUnit(text, Unit.CARBON, "312 gCO2eq/kWh");
            case LATENCY -> withUnit(text, Unit.LATENCY, "12.5 ms");
            case CPU, SPARE_CPU ->
                KubernetesQuantityParser.parse(text.replace(" ", ""))
                        .map(cores -> cores.movePointRight(3).doubleValue());
            case MEMORY, STORAGE ->
                KubernetesQuantityParser.parse(stripByteSuffix(text)).map(BigDecimal::doubleValue);
            default -> withUnit(text, List.of(new Unit(metric.unit(), 1)), "1.5 " + metric.unit());
        };
    }

    /**
     * Removes the trailing B and the space from byte sizes such as {@code 1.5 GiB} and {@code 100 B}. Avoids a regular
     * expression in order to run in linear time.
     */
    private static String stripByteSuffix(String text) {
        String number = text.endsWith("B") ? text.substring(0, text.length() - 1) : text;
        String[] parts = number.strip().split(" +", 3);
        return parts.length == 2 ? parts[0] + parts[1] : number.strip();
    }

    /** Parses a metric value read from a node, which has number and unit in separate fields. */
    public static ParsedQuantity<Double> reading(Metric metric, NodeReading reading) {
        return parse(metric, reading.unit().isEmpty() ? reading.value() : reading.value() + " " + reading.unit());
    }

    private static ParsedQuantity<Double> withUnit(String text, List<Unit> units, String example) {
        String allowed = "it must be a number of at least 0 with its unit ("
                + units.stream().map(Unit::name).collect(Collectors.joining(", ")) + "), such as \"" + example + "\"";
        Matcher matcher = FORM.matcher(text.strip());
        if (text.length() > MAX_LENGTH || !matcher.matches()) {
            return ParsedQuantity.wrong(text, "", allowed);
        }
        String name = matcher.group(2);
        if (name == null) {
            return ParsedQuantity.wrong(text, "a number without a unit", allowed);
        }
        return units.stream()
                .filter(unit -> unit.name().equals(name))
                .findFirst()
                .map(unit -> checked(text, new BigDecimal(matcher.group(1)), unit, allowed))
                .orElseGet(() -> ParsedQuantity.wrong(text, "in a unit that is not known here", allowed));
    }

    private static ParsedQuantity<Double> checked(String text, BigDecimal number, Unit unit, String allowed) {
        double value = number.multiply(BigDecimal.valueOf(unit.factor())).doubleValue();
        if (!Double.isFinite(value)) {
            return ParsedQuantity.wrong(text, "too large", allowed);
        }
        return value < 0 ? ParsedQuantity.wrong(text, "negative", allowed) : ParsedQuantity.ok(value);
    }
}
