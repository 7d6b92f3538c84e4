package io.qonnect.client.backtest.csv;

import io.qonnect.kb.reader.SafeText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the times of one file, whose dates all have the same order of day and month. */
final class TimeCellParser {
    private final Map<String, CellTimestamp> times;
    private final @Nullable ZoneId timeZone;
    private final boolean newestFirst;

    /**
     * The ambiguous local times read so far, for each zone of the file. When daylight saving time ends, a time such as
     * 02:30 occurs twice, and this set tells the second occurrence from the first.
     */
    private final Set<Map.Entry<String, LocalDateTime>> seen = new HashSet<>();

    /**
     * Parses the times of all samples.
     *
     * @param timeZone the time zone of times without an offset; null = not known, so that UTC is assumed
     */
    TimeCellParser(List<RawSample> samples, @Nullable ZoneId timeZone, Consumer<String> warnings) {
        this.timeZone = timeZone;
        Map<String, CellTimestamp> dayFirst = parse(samples, false);
        Map<String, CellTimestamp> monthFirst = parse(samples, true);
        // choose the order of day and month that gives more valid dates, or else the shorter time span: the wrong order
        // puts consecutive days a month apart
        int fit = dayFirst.size() == monthFirst.size()
                ? span(monthFirst).compareTo(span(dayFirst))
                : dayFirst.size() - monthFirst.size();
        times = fit >= 0 ? dayFirst : monthFirst;
        if (fit == 0 && !dayFirst.equals(monthFirst)) {
            warnings.accept(
                    "Dates such as " + SafeText.quoted(samples.get(0).time()) + " are read with the day first.");
        }
        if (assumesUtc()) {
            warnings.accept("The times have no offset and are read as UTC. Name their zone with --time-zone.");
        }
        newestFirst = written(samples.get(0))
                .clock()
                .isAfter(written(samples.get(samples.size() - 1)).clock());
    }

    private static Map<String, CellTimestamp> parse(List<RawSample> samples, boolean monthFirst) {
        Map<String, CellTimestamp> times = new HashMap<>();
        samples.forEach(sample -> times.computeIfAbsent(
                sample.time(), cell -> CellTimestamp.parse(cell, monthFirst).orElse(null)));
        return times;
    }

    private static Duration span(Map<String, CellTimestamp> times) {
        List<LocalDateTime> clocks =
                times.values().stream().map(CellTimestamp::clock).toList();
        return clocks.isEmpty() ? Duration.ZERO : Duration.between(Collections.min(clocks), Collections.max(clocks));
    }

    /** Whether UTC is assumed, because some times have no offset and no time zone was given. */
    boolean assumesUtc() {
        return timeZone == null && times.values().stream().anyMatch(time -> time.offset() == null);
    }

    /** Returns the time of a sample. Must be called once for each sample, in the order of the file. */
    Instant instantOf(RawSample sample) {
        CellTimestamp time = written(sample);
        ZoneOffset offset = time.offset();
        if (offset != null || timeZone == null) {
            return time.clock().toInstant(offset == null ? ZoneOffset.UTC : offset);
        }
        List<ZoneOffset> offsets = timeZone.getRules().getValidOffsets(time.clock());
        if (offsets.isEmpty()) {
            throw new InvalidSeriesException(
                    sample.line(),
                    SafeText.quoted(sample.time()) + " does not exist in " + timeZone
                            + ", where summer time skips that hour. Check --time-zone.");
        }
        boolean later = offsets.size() > 1 && seen.add(Map.entry(sample.zone(), time.clock())) == newestFirst;
        return time.clock().toInstant(offsets.get(later ? 1 : 0));
    }

    private CellTimestamp written(RawSample sample) {
        CellTimestamp time = times.get(sample.time());
        if (time == null) {
            throw new InvalidSeriesException(
                    sample.line(),
                    SafeText.quoted(sample.time()) + " is not a time like those of the other rows. Write it as"
                            + " 2025-03-01T14:00Z, or remove the row if it holds totals.");
        }
        return time;
    }
}
