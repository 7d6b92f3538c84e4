package io.qonnect.kb.quantity;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an amount of data per time, such as {@code 20 GB/day}, {@code 3 kB/s} or {@code 10 Mbit/s}. */
public final class DataRateParser {
    public static final String UNIT = "B/s";

    private static final Pattern FORM = Pattern.compile(
            "([0-9]{1,20}(?:\\.[0-9]{1,30})?(?:[eE][+-]?[0-9]{1,3})?) ?([A-Za-z]*)(?: ?/ ?| per |)([a-z]*)");
    private static final int MAX_LENGTH = 64;
    private static final double MAX_BYTES_PER_SECOND = 1e13;
    private static final double SECONDS_PER_HOUR = 3600;

    /** Bytes in each amount of data. {@code Gb} and {@code gb} are left out, because they may mean bits or bytes. */
    private static final Map<String, Double> SIZES = Map.ofEntries(
            Map.entry("B", 1.0),
            Map.entry("kB", 1e3),
            Map.entry("KB", 1e3),
            Map.entry("MB", 1e6),
            Map.entry("GB", 1e9),
            Map.entry("TB", 1e12),
            Map.entry("KiB", 0x1p10),
            Map.entry("MiB", 0x1p20),
            Map.entry("GiB", 0x1p30),
            Map.entry("TiB", 0x1p40),
            Map.entry("bit", 0.125),
            Map.entry("kbit", 125.0),
            Map.entry("Mbit", 125e3),
            Map.entry("Gbit", 125e6));

    private static final Map<String, Double> SHORT_PERIODS =
            Map.of("s", 1.0, "sec", 1.0, "second", 1.0, "min", 60.0, "minute", 60.0);

    private DataRateParser() {}

    /** Returns the rate in bytes per second. */
    public static ParsedQuantity<Double> parse(String text) {
        Matcher form = FORM.matcher(text.length() > MAX_LENGTH ? "" : text.strip());
        if (!form.matches()) {
            return wrong(text, text.strip().startsWith("-") ? "negative" : "");
        }
        Double size = SIZES.get(form.group(2));
        Double seconds = seconds(form.group(3));
        if (size == null || seconds == null) {
            boolean bare = form.group(2).isEmpty() && form.group(3).isEmpty();
            return wrong(
                    text,
                    bare
                            ? "a number without a unit"
                            : size != null && form.group(3).isEmpty() ? "an amount without a time" : "");
        }
        double rate = Double.parseDouble(form.group(1)) * size / seconds;
        return rate <= MAX_BYTES_PER_SECOND
                ? ParsedQuantity.ok(rate)
                : ParsedQuantity.wrong(text, "", "it must be at most 10 TB/s");
    }

    private static @Nullable Double seconds(String period) {
        Double hours = PriceUnitParser.PERIODS.get(period);
        return hours == null ? SHORT_PERIODS.get(period) : Double.valueOf(hours * SECONDS_PER_HOUR);
    }

    private static ParsedQuantity<Double> wrong(String text, String remark) {
        return ParsedQuantity.wrong(
                text,
                remark,
                "it must be an amount of data per s, min, h, day or month, such as \"20 GB/day\", \"3 kB/s\" or \"10 Mbit/s\"");
    }
}
