package io.qonnect.admission.series;

import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects the columns of a table that say when a row's values begin and end. */
final class TimeColumns {
    private static final Pattern END_NAME =
            Pattern.compile("(?i)(?<![a-z])(ende?|to|until|bis)(?![a-z])|endtime|enddate");
    private static final Pattern UTC_NAME = Pattern.compile("(?i)(utc|gmt)(?! ?[+-])");
    private static final Pattern TIME_ZONE_NAME = Pattern.compile("(?i)^time.?zone$");
    private static final Pattern HOUR_NAME =
            Pattern.compile("(?i)(?<![a-z])(hours?|hr|he|stunde|ora|hora|heure)(?![a-z])|hourending|deliveryhour");
    private static final Pattern HOUR_ENDING_NAME = Pattern.compile("(?i)hour.?ending|^he$");
    private static final Pattern HOUR = Pattern.compile("(\\d{1,2})(?::00)?");

    /** Matches a range within a day, such as {@code 00 - 01} or {@code 13:15-13:30}. */
    private static final Pattern RANGE =
            Pattern.compile("(\\d{1,2})(:\\d\\d)?(?::00)? ?[-\u2013] ?(\\d{1,2})(:\\d\\d)?(?::00)?");

    private static final Pattern DASH = Pattern.compile(" [-\u2013] ");

    /** Time zones by how the headers of European markets name them. */
    private static final Map<String, ZoneId> MARKET_TIMES = Map.of(
            "CET/CEST",
            ZoneId.of("Europe/Brussels"),
            "EET/EEST",
            ZoneId.of("Europe/Athens"),
            "WET/WEST",
            ZoneId.of("Europe/Lisbon"));

    private static final int NONE = -1;

    private final CsvTable table;
    private final Row first;
    private final int start;

    /** The column with the time of day, the range of hours or the number of the hour, when {@link #start} holds only dates. */
    private final int timeOfDay;

    /** What is subtracted from the number in {@link #timeOfDay} to get the hour at which a value begins. */
    private final int firstHour;

    private final int end;
    private final int timeZone;

    /** When a row's values begin and end, as text; the end is empty if the row does not state it. */
    record Span(String start, String end) {}

    TimeColumns(CsvTable table) {
        this.table = table;
        first = table.rows().get(0);
        start = table.columns(this::isTime).stream()
                .min(Comparator.comparing((Integer column) -> table.isNamed(column, END_NAME))
                        .thenComparing(column -> !table.isNamed(column, UTC_NAME))
                        .thenComparing(column -> !table.isNamed(column, CsvTable.TIME_NAME)))
                .or(() -> table.column("time"))
                .orElseThrow(() -> new InvalidSeriesException(
                        first.line(),
                        "No cell of this row is a time, such as 2025-03-01T14:00Z, under a name such as \"time\"."));
        boolean datesOnly = table.cells(start).noneMatch(cell -> cell.contains(":") || cell.contains(" - "));
        timeOfDay = !datesOnly
                ? NONE
                : table.columns(this::isTimeOfDay).stream()
                        .min(Comparator.comparing((Integer column) -> table.isNamed(column, END_NAME)))
                        .or(this::numberedHours)
                        .orElse(NONE);
        firstHour = timeOfDay != NONE
                        && (table.isNamed(timeOfDay, HOUR_ENDING_NAME)
                                || (!isTimeOfDay(timeOfDay)
                                        && table.cells(timeOfDay).noneMatch(cell -> cell.matches("00?"))))
                ? 1
                : 0;
        // an end without a time of day may mean the start or the end of that day, so it is not used
        end = table
                .columns(column -> column != start
                        && column != timeOfDay
                        && table.isNamed(column, END_NAME)
                        && (timeOfDay == NONE
                                ? !datesOnly
                                        && isTime(column)
                                        && table.isNamed(column, UTC_NAME) == table.isNamed(start, UTC_NAME)
                                : CellTimestamp.isClock(first.cell(column))))
                .stream()
                .findFirst()
                .orElse(NONE);
        timeZone = table
                .columns(column -> table.isNamed(column, TIME_ZONE_NAME)
                        && CellTimestamp.isTime(written(first).start() + " " + first.cell(column)))
                .stream()
                .findFirst()
                .orElse(NONE);
    }

    /** Whether a column holds dates or times, and therefore neither zones nor values. */
    boolean contains(int column) {
        return column == start || column == timeOfDay || column == timeZone || isTime(column) || isTimeOfDay(column);
    }

    /** Returns the names of the columns from which the times are read. */
    List<String> names() {
        return Stream.of(start, timeOfDay, end, timeZone)
                .filter(column -> column != NONE)
                .map(column -> table.name(column).isEmpty() ? "column " + (column + 1) : table.name(column))
                .toList();
    }

    /** Whether the header says that the times are in UTC. */
    boolean isUtc() {
        return table.isNamed(start, UTC_NAME);
    }

    /** Returns the time zone that the header names, as in {@code MTU (CET/CEST)}. */
    Optional<ZoneId> marketTime() {
        return MARKET_TIMES.entrySet().stream()
                .filter(market -> table.name(start).contains(market.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Whether a quarter of the rows or more have the time of another row, as in a table with a row for each zone. */
    boolean repeat() {
        long repeated = table.rows().size()
                - table.rows().stream().map(this::written).distinct().count();
        return repeated > 0 && 4 * repeated >= table.rows().size();
    }

    Span of(Row row) {
        Span span = written(row);
        return timeZone == NONE ? span : new Span(span.start() + " " + row.cell(timeZone), span.end());
    }

    private Span written(Row row) {
        String time = row.cell(start);
        String until = end == NONE ? "" : row.cell(end);
        if (timeOfDay != NONE) {
            return withinDay(time, row.cell(timeOfDay), until);
        }
        String[] interval = DASH.split(time, 2);
        return interval.length == 2
                ? new Span(interval[0], interval[1].contains(":") ? interval[1] : "")
                : new Span(time, until);
    }

    private Span withinDay(String date, String cell, String until) {
        Matcher range = RANGE.matcher(cell);
        if (range.matches()) {
            return new Span(date + " " + clock(range, 1), clock(range, 3));
        }
        Matcher hour = HOUR.matcher(cell);
        return new Span(
                (date + " "
                                + (hour.matches() && (firstHour > 0 || !cell.contains(":"))
                                        ? (Integer.parseInt(hour.group(1)) - firstHour) + ":00"
                                        : cell))
                        .strip(),
                until);
    }

    private static String clock(Matcher range, int group) {
        return range.group(group) + Objects.requireNonNullElse(range.group(group + 1), ":00");
    }

    private Optional<Integer> numberedHours() {
        return table
                .columns(column -> column != start
                        && table.isNamed(column, HOUR_NAME)
                        && table.cells(column).allMatch(HOUR.asMatchPredicate()))
                .stream()
                .findFirst();
    }

    private boolean isTimeOfDay(int column) {
        return CellTimestamp.isClock(first.cell(column))
                || RANGE.matcher(first.cell(column)).matches();
    }

    /**
     * Whether a column holds times. A number counts as a time only in the first column or under a header that names a time, because a value may look like a spreadsheet's serial date.
     */
    private boolean isTime(int column) {
        String cell = first.cell(column);
        return CellTimestamp.isTime(cell)
                && (!NumberCellParser.isNumber(cell) || column == 0 || table.isNamed(column, CsvTable.TIME_NAME));
    }
}
