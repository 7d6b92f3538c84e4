package io.qonnect.demand;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One of the five fields of a CronJob's schedule. {@code names} stand for the numbers from {@code min} on. */
public record CronField(String name, int min, int max, List<String> names) {
    static final CronField MINUTE = new CronField("minute", 0, 59, List.of());
    static final CronField HOUR = new CronField("hour", 0, 23, List.of());
    public static final List<CronField> ALL = List.of(
            MINUTE,
            HOUR,
            new CronField("day of the month", 1, 31, List.of()),
            new CronField("month", 1, 12, List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" "))),
            new CronField("day of the week", 0, 6, List.of("sun mon tue wed thu fri sat".split(" "))));

    private static final Pattern RANGE = Pattern.compile("(?:[*?][^/]*|(\\w+)(?:-(\\w+))?)(?:/0*([1-9][0-9]*))?");

    /** Returns the values that a text such as {@code 1,10-30/5} selects; empty = an API server refuses the text. */
    public Optional<BitSet> parse(String text) {
        BitSet values = new BitSet();
        boolean valid = Stream.of(text.split(",", -1)).allMatch(part -> part.isEmpty() || addRange(part, values));
        return valid ? Optional.of(values) : Optional.empty();
    }

    private boolean addRange(String text, BitSet values) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            return false;
        }
        int first = number(range.group(1), min);
        int last = number(range.group(2), range.group(1) != null && range.group(3) == null ? first : max);
        for (long value = first; value <= Math.min(last, max); value += number(range.group(3), 1)) {
            values.set((int) value);
        }
        return min <= first && first <= last && last <= max;
    }

    /** Returns the value of a number or name. Any other text counts as too large. */
    private int number(@Nullable String text, int ifAbsent) {
        if (text == null) {
            return ifAbsent;
        }
        int named = names.indexOf(text.toLowerCase(Locale.ROOT));
        return named >= 0 ? min + named : text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : Integer.MAX_VALUE;
    }
}
