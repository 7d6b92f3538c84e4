package io.qonnect.admission.series;

import io.qonnect.kb.problem.SafeText;
import java.time.*;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the times of one table, whose dates all have the same order of day and month. */
final class TimeCellParser {
    private final Map<String, CellTimestamp> times;
    private final boolean monthFirst;
    private final boolean orderIsGuessed;
    private final @Nullable ZoneId timeZone;
    private final CsvOptions options;
    private final boolean plain;
    private final boolean newestFirst;
    private final Map<String, Optional<CellTimestamp>> ends = new HashMap<>();

    /**
     * The ambiguous local times read so far, for each zone of the file. When daylight saving time ends, a time such as 02:30 occurs twice, and this set tells the second occurrence from the first.
     */
    private final Set<Map.Entry<String, LocalDateTime>> seen = new HashSet<>();

    /**
     * Parses the times of all samples.
     *
     * @param timeZone the time zone of times without an offset; null = not known, so that UTC is assumed
     * @param plain whether the table is a source's plain calendar, in which every whole number is a time in Unix seconds
     */
    TimeCellParser(List<RawSample> samples, @Nullable ZoneId timeZone, boolean plain, CsvOptions options) {
        this.timeZone = timeZone;
        this.options = options;
        this.plain = plain;
        List<String> cells = samples.stream().map(RawSample::time).distinct().toList();
        Map<String, CellTimestamp> byDay = parse(cells, false, plain);
        Map<String, CellTimestamp> byMonth = parse(cells, true, plain);
        // choose the order of day and month that gives more valid dates, or else the shorter time span: the wrong order
        // puts consecutive days a month apart
        int fit = byDay.size() == byMonth.size() ? span(byMonth).compareTo(span(byDay)) : byDay.size() - byMonth.size();
        monthFirst = fit < 0;
        times = monthFirst ? byMonth : byDay;
        orderIsGuessed = fit == 0 && !byDay.equals(byMonth);
        newestFirst = written(samples.get(0))
                .clock()
                .isAfter(written(samples.getLast()).clock());
    }

    private static Map<String, CellTimestamp> parse(List<String> cells, boolean monthFirst, boolean plain) {
        Map<String, CellTimestamp> times = new HashMap<>();
        for (String cell : cells) {
            CellTimestamp.parse(cell, monthFirst)
                    .or(() -> plain && cell.matches("\\d{1,11}")
                            ? Optional.of(CellTimestamp.ofUnixSeconds(cell))
                            : Optional.empty())
                    .ifPresent(time -> times.put(cell, time));
        }
        return times;
    }

    private static Duration span(Map<String, CellTimestamp> times) {
        List<LocalDateTime> clocks =
                times.values().stream().map(CellTimestamp::clock).toList();
        return clocks.isEmpty() ? Duration.ZERO : Duration.between(Collections.min(clocks), Collections.max(clocks));
    }

    /** Whether the dates are valid with the month first too, and nothing tells which order is meant. */
    boolean isOrderGuessed() {
        return orderIsGuessed;
    }

    /** Whether some times have no offset. */
    boolean hasLocalTimes() {
        return times.values().stream().anyMatch(time -> time.offset() == null);
    }

    /**
     * Returns the time of a sample. Must be called once for each sample, in the order of the file.
     *
     * @return empty = the row has no value, and stands for the hour that summer time skips
     */
    Optional<Instant> startOf(RawSample sample) {
        CellTimestamp time = written(sample);
        ZoneOffset offset = time.offset();
        boolean source = options.purpose() == CsvOptions.Purpose.SOURCE;
        if (offset == null && timeZone == null && source) {
            throw new InvalidSeriesException(
                    sample.line(),
                    "The time " + SafeText.quoted(sample.time()) + " has no offset. Add one, or set "
                            + options.name(CsvOptions.Setting.TIME_ZONE) + ".");
        }
        if (offset != null || timeZone == null) {
            return Optional.of(time.clock().toInstant(offset == null ? ZoneOffset.UTC : offset));
        }
        List<ZoneOffset> offsets = timeZone.getRules().getValidOffsets(time.clock());
        if (!offsets.isEmpty()) {
            boolean later = offsets.size() > 1 && seen.add(Map.entry(sample.zone(), time.clock())) == newestFirst;
            return Optional.of(time.clock().toInstant(offsets.get(later ? 1 : 0)));
        }
        if (NumberCellParser.isNoValue(sample.value()) && !plain) {
            return Optional.empty();
        }
        if (plain) {
            // a tariff that changes at 02:30 every day changes at 03:30 when summer time begins
            return Optional.of(time.clock().atZone(timeZone).toInstant());
        }
        throw new InvalidSeriesException(
                sample.line(),
                SafeText.quoted(sample.time()) + " does not exist in " + timeZone
                        + ", where summer time skips that hour. Check " + options.name(CsvOptions.Setting.TIME_ZONE)
                        + "; for a clock without summer time, name a zone such as UTC.");
    }

    /** Returns the end that a sample states; empty = it states none that is after its start. */
    Optional<Instant> endOf(RawSample sample, Instant start) {
        if (sample.end().isEmpty()) {
            return Optional.empty();
        }
        CellTimestamp begin = written(sample);
        boolean clockOnly = CellTimestamp.isClock(sample.end());
        return ends.computeIfAbsent(
                        clockOnly ? begin.clock().toLocalDate() + " " + sample.end() : sample.end(),
                        cell -> CellTimestamp.parse(cell, monthFirst))
                .flatMap(end -> {
                    ZoneId zone = Stream.of(end.offset(), timeZone, begin.offset())
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(ZoneOffset.UTC);
                    ZonedDateTime until =
                            end.clock().atZone(clockOnly && begin.offset() != null ? begin.offset() : zone);
                    Duration onTheClock = Duration.between(begin.clock(), end.clock());
                    if (until.toInstant().isAfter(start)) {
                        // a short step does not grow by the hour that comes twice; that hour has its own rows, or is
                        // missing
                        boolean isShort =
                                end.offset() == null && onTheClock.toSeconds() > 0 && onTheClock.toSeconds() <= 3600;
                        return Optional.of(isShort ? start.plus(onTheClock) : until.toInstant());
                    }
                    return Stream.of(until.withLaterOffsetAtOverlap(), clockOnly ? until.plusDays(1) : until)
                            .map(ZonedDateTime::toInstant)
                            .filter(start::isBefore)
                            .findFirst();
                });
    }

    private CellTimestamp written(RawSample sample) {
        CellTimestamp time = times.get(sample.time());
        if (time == null) {
            throw new InvalidSeriesException(
                    sample.line(),
                    SafeText.quoted(sample.time())
                            + " is not a time like those of the other rows. Write it as 2025-03-01T14:00Z.");
        }
        return time;
    }
}
