package io.qonnect.testbed.command.simulate;

import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A range of consecutive seeds.
 *
 * @param from first seed, at least 0
 * @param to last seed, not below the first
 */
public record SeedRange(long from, long to) {
    private static final long RANDOM_STARTS = 1_000_000_000_000L;
    private static final Pattern RANDOM = Pattern.compile("random:([1-9]\\d{0,8})");
    private static final Pattern TEXT = Pattern.compile("(\\d{1,15})(?:\\.\\.(\\d{1,15}))?");

    /** Returns a range that starts at a random seed, so that it has almost certainly never been run. */
    static SeedRange random(long count) {
        long from = ThreadLocalRandom.current().nextLong(RANDOM_STARTS);
        return new SeedRange(from, from + count - 1);
    }

    /** Returns the number of seeds. */
    public long count() {
        return to - from + 1;
    }

    @Override
    public String toString() {
        return from + ".." + to;
    }

    /** Parses {@code 1..300}, a single number, or {@code random:300}. */
    static final class Converter implements ITypeConverter<SeedRange> {
        @Override
        public SeedRange convert(String text) {
            Matcher count = RANDOM.matcher(text);
            if (count.matches()) {
                return random(Long.parseLong(count.group(1)));
            }
            Matcher parts = TEXT.matcher(text);
            if (parts.matches()) {
                long from = Long.parseLong(parts.group(1));
                long to = parts.group(2) == null ? from : Long.parseLong(parts.group(2));
                if (from <= to) {
                    return new SeedRange(from, to);
                }
            }
            throw new TypeConversionException(
                    "\"" + text + "\" is no range of seeds; write FROM..TO, as 1..300, or one number, or random:COUNT");
        }
    }
}
