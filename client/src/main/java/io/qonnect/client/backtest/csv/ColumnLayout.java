package io.qonnect.client.backtest.csv;

import io.qonnect.kb.reader.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Detects which columns of a CSV table hold the time, the zone and the values. A table is either long, as in
 * {@code time,zone,value}, or wide, with one column per zone, as in {@code time,DE,FR}.
 */
final class ColumnLayout {
    private static final Pattern END_NAME = Pattern.compile("(?i)(?<![a-z])(ende?|to|until|bis)(?![a-z])");
    private static final Pattern UTC_NAME = Pattern.compile("(?i)(utc|gmt)(?! ?[+-])");
    private static final Pattern ZONE_NAME =
            Pattern.compile("(?i)(?<!time.?)zone|area|region|cluster|country|location");

    /** A name with its unit in brackets, as in {@code Belgien [€/MWh] Originalauflösungen}. */
    private static final Pattern WITH_UNIT = Pattern.compile("(?s)(.*?) ?(?:\\[([^]]*)]|\\(([^()]*/[kM]?W?h)\\)).*");

    private final CsvTable table;
    private final Row first;
    private final int time;

    /** The column with the time of day, when the column of times holds only dates; else -1. */
    private final int timeOfDayColumn;

    /** The column of zones; -1 = the table is wide. */
    private final int zone;

    private final Map<String, String> units = new LinkedHashMap<>();

    ColumnLayout(CsvTable table) {
        this.table = table;
        this.first = table.rows().get(0);
        this.time = columns(this::isTime).stream()
                .min(Comparator.comparing((Integer column) -> matches(END_NAME, column))
                        .thenComparing(column -> !matches(UTC_NAME, column))
                        .thenComparing(column -> !matches(CsvTable.TIME_NAME, column)))
                .orElseThrow(() -> new InvalidSeriesException(
                        first.line(),
                        "No cell of this row is a time, such as 2025-03-01T14:00Z, under a name such as \"time\"."));
        this.timeOfDayColumn = first.cell(time).contains(":")
                ? -1
                : columns(column -> CellTimestamp.isClock(first.cell(column))).stream()
                        .min(Comparator.comparing((Integer column) -> matches(END_NAME, column)))
                        .orElse(-1);
        this.zone = named("zone")
                .or(() -> columns(column -> matches(ZONE_NAME, column) && isText(column)).stream()
                        .max(Comparator.comparing(this::distinctCells)))
                .orElse(-1);
    }

    /** Whether the header says that the times are in UTC. */
    boolean isUtc() {
        return matches(UTC_NAME, time);
    }

    /** Returns the unit that the header names for a zone's values. Call {@link #samples} first. */
    Optional<String> unit(String zoneName) {
        return Optional.ofNullable(units.get(zoneName));
    }

    boolean isWide() {
        return zone < 0;
    }

    /**
     * Returns the samples of all rows.
     *
     * @param valueColumn the name of a long table's column of values; null = detect the column, which must be
     *     unambiguous
     */
    List<RawSample> samples(@Nullable String valueColumn) {
        List<Integer> values = isWide() ? zoneColumns(valueColumn) : List.of(valueColumn(valueColumn));
        List<String> names = values.stream()
                .map(column -> part(column, 1).orElse(name(column)))
                .toList();
        List<Optional<String>> unitsOfValues = values.stream()
                .map(column -> part(column, 2).or(() -> part(column, 3)))
                .toList();
        List<RawSample> samples = new ArrayList<>();
        for (Row row : table.rows()) {
            if (row.cells().size() > table.header().cells().size()) {
                throw new InvalidSeriesException(
                        row.line(),
                        "The row has " + row.cells().size() + " cells, but the header names "
                                + table.header().cells().size()
                                + " columns. Name every column, and put numbers with a decimal comma in quotation marks.");
            }
            String when = (row.cell(time) + (timeOfDayColumn < 0 ? "" : " " + row.cell(timeOfDayColumn))).strip();
            for (int i = 0; i < values.size(); i++) {
                String zoneName = isWide() ? names.get(i) : row.cell(zone);
                unitsOfValues.get(i).ifPresent(unit -> units.put(zoneName, unit));
                samples.add(new RawSample(row.line(), when, zoneName, row.cell(values.get(i))));
            }
        }
        return samples;
    }

    private List<Integer> zoneColumns(@Nullable String valueColumn) {
        if (valueColumn != null || named("value").isPresent()) {
            throw problem(
                    "No column is named \"zone\". The columns must be time, zone and value, or a time and one for each zone.");
        }
        List<Integer> zones = columns(column -> !isTime(column)
                && !CellTimestamp.isClock(first.cell(column))
                && !name(column).isEmpty());
        Set<String> names = new HashSet<>();
        for (int column : zones) {
            if (!names.add(part(column, 1).orElse(name(column)))) {
                throw problem(
                        "Two columns name the zone of " + SafeText.quoted(name(column)) + ". Remove one of them.");
            }
        }
        return zones;
    }

    private int valueColumn(@Nullable String wanted) {
        List<Integer> numbers = columns(column -> column != zone && !isTime(column) && hasNumber(column));
        Optional<Integer> found = wanted != null
                ? named(CsvRowParser.plain(wanted))
                : named("value").or(() -> numbers.size() == 1 ? Optional.of(numbers.get(0)) : Optional.empty());
        return found.orElseThrow(() -> problem(
                numbers.isEmpty()
                        ? "No column holds the values."
                        : "Name the column of values with --column: "
                                + numbers.stream()
                                        .map(column -> SafeText.quoted(name(column)))
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    /**
     * Whether a column holds times. A number counts as a time only in the first column or under a header that names a
     * time, because a value may look like a spreadsheet's serial date.
     */
    private boolean isTime(int column) {
        String cell = first.cell(column);
        return CellTimestamp.isTime(cell)
                && (!NumberCellParser.isNumber(cell) || column == 0 || matches(CsvTable.TIME_NAME, column));
    }

    private boolean isText(int column) {
        return !hasNumber(column) && !NumberCellParser.isNoValue(first.cell(column));
    }

    private boolean hasNumber(int column) {
        return table.rows().stream().anyMatch(row -> NumberCellParser.isNumber(row.cell(column)));
    }

    private long distinctCells(int column) {
        return table.rows().stream().map(row -> row.cell(column)).distinct().count();
    }

    private Optional<String> part(int column, int group) {
        Matcher name = WITH_UNIT.matcher(name(column));
        return name.matches()
                ? Optional.ofNullable(name.group(group)).filter(part -> !part.isEmpty())
                : Optional.empty();
    }

    private Optional<Integer> named(String wanted) {
        return columns(column -> name(column).equalsIgnoreCase(wanted)).stream().findFirst();
    }

    private boolean matches(Pattern pattern, int column) {
        return pattern.matcher(name(column)).find();
    }

    private String name(int column) {
        return table.header().cell(column);
    }

    private List<Integer> columns(IntPredicate wanted) {
        return IntStream.range(0, table.header().cells().size())
                .filter(wanted)
                .boxed()
                .toList();
    }

    private InvalidSeriesException problem(String sentences) {
        return new InvalidSeriesException(table.header().line(), sentences);
    }
}
