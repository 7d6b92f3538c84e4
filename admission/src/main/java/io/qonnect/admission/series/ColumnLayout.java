package io.qonnect.admission.series;

import io.qonnect.admission.series.CsvOptions.Setting;
import io.qonnect.kb.problem.SafeText;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Detects which columns of a table hold the zones and the values. A table has a column of zones, as in {@code time,zone,value}, or a column for each zone, as in {@code time,DE,FR}, or the values of one zone, as in {@code time,price}.
 */
final class ColumnLayout {
    private final CsvTable table;
    private final TimeColumns times;
    private final CsvOptions options;

    /** The columns that may hold values. */
    private final List<Integer> numbers;

    /** The columns with text, or with numbers that identify something. */
    private final List<Integer> labels;

    private final @Nullable Integer zone;
    private final List<Integer> values;

    ColumnLayout(CsvTable table, TimeColumns times, CsvOptions options) {
        this.table = table;
        this.times = times;
        this.options = options;
        List<Integer> others = table.columns(
                column -> !times.contains(column) && !table.name(column).isEmpty());
        numbers = others.stream()
                .filter(column -> hasNumber(column) && !isCounter(column))
                .toList();
        labels = others.stream()
                .filter(column ->
                        !numbers.contains(column) && !table.cells(column).allMatch(NumberCellParser::isNoValue))
                .toList();
        zone = named(options.zoneColumn())
                .or(() -> table.column("zone")
                        .filter(column -> table.cells(column).anyMatch(cell -> !cell.isEmpty())))
                .or(this::guessZoneColumn)
                .orElse(null);
        values = named(options.valueColumn())
                .or(() -> table.column("value"))
                .map(List::of)
                .orElseGet(this::guessValueColumns);
    }

    /** Returns the column of zones; empty = the table has none. */
    Optional<Integer> zoneColumn() {
        return Optional.ofNullable(zone);
    }

    List<Integer> valueColumns() {
        return values;
    }

    /** Whether each column of values is a zone. */
    boolean isWide() {
        return values.size() > 1;
    }

    /** Returns the columns that may tell several series of one zone apart, those with text first. */
    List<Integer> labelColumns() {
        return labels.stream()
                .filter(column -> !column.equals(zone))
                .sorted(Comparator.comparing(this::hasNumber))
                .toList();
    }

    /** Returns the named columns that hold no time and no number. */
    List<Integer> columnsWithoutNumbers() {
        return table.columns(
                column -> !times.contains(column) && !table.name(column).isEmpty() && !hasNumber(column));
    }

    /** Returns the zone that the header of a table with one zone names. */
    Optional<String> zoneInHeader() {
        return table.header().cells().stream()
                .filter(ColumnNames.BIDDING_ZONE.asPredicate())
                .findFirst()
                .or(() -> Optional.of(table.name(values.get(0)))
                        .filter(name -> named(options.valueColumn()).isEmpty() && !ColumnNames.isQuantity(name)))
                .map(ColumnNames::withoutUnit);
    }

    private Optional<Integer> named(@Nullable String name) {
        return Optional.ofNullable(name).flatMap(table::column);
    }

    private Optional<Integer> guessZoneColumn() {
        List<Integer> texts =
                labels.stream().filter(column -> !hasNumber(column)).toList();
        Optional<Integer> byName = finest(texts, ColumnNames.ZONE);
        if (byName.isPresent()) {
            // in the file of one zone no column is finer than another, and its country may be that of other files too
            return table.distinctCells(byName.get()).size() > 1
                    ? byName
                    : finest(texts, ColumnNames.ZONE_ID).or(() -> byName);
        }
        List<Integer> varying = texts.stream()
                .filter(column -> table.distinctCells(column).size() > 1
                        && table.cells(column).noneMatch(String::isEmpty))
                .toList();
        boolean repeat = !varying.isEmpty() && times.repeat();
        return finest(repeat || numbers.size() == 1 ? varying : List.of(), ColumnNames.PLACE)
                .or(() -> repeat && varying.size() == 1 ? Optional.of(varying.get(0)) : Optional.empty());
    }

    /** Returns the column with the most different cells among those of a name. */
    private Optional<Integer> finest(List<Integer> columns, Pattern name) {
        return columns.stream()
                .filter(column -> table.isNamed(column, name))
                .max(Comparator.comparingInt(
                        (Integer column) -> table.distinctCells(column).size()));
    }

    private List<Integer> guessValueColumns() {
        List<Integer> candidates = numbers.stream()
                .filter(column -> !column.equals(zone))
                // only where columns are zones can "ID" be Indonesia
                .filter(column -> zone == null || !table.name(column).equals("ID"))
                .toList();
        if (candidates.isEmpty()) {
            // a column of values may have a name such as "Price per hour", and only whole numbers
            candidates = labels.stream()
                    .filter(column -> !column.equals(zone) && hasNumber(column))
                    .toList();
        }
        if (candidates.isEmpty()) {
            throw table.problem("No column holds the values.");
        }
        List<String> names = table.names(candidates);
        if (candidates.size() > 1 && zone != null) {
            throw table.problem("Name the column of values with " + options.name(Setting.COLUMN) + ": "
                    + SeriesText.listed(names) + ".");
        }
        if (candidates.size() > 1 && options.zones().isEmpty() && ColumnNames.areQuantities(names)) {
            throw table.problem("The columns look like values of one place, not like zones. Name one with "
                    + options.name(Setting.COLUMN) + ": " + SeriesText.listed(names)
                    + ". If they are zones, name them with " + options.name(Setting.ZONES) + ".");
        }
        Set<String> zones = new HashSet<>();
        for (String name : names) {
            if (!zones.add(ColumnNames.withoutUnit(name))) {
                throw table.problem("Two columns name the zone of " + SafeText.quoted(name)
                        + ". Rename one of them, or take one column with " + options.name(Setting.COLUMN) + ".");
            }
        }
        return candidates;
    }

    private boolean hasNumber(int column) {
        return table.cells(column).distinct().anyMatch(NumberCellParser::isNumber);
    }

    private boolean isCounter(int column) {
        return table.isNamed(column, ColumnNames.COUNTER)
                && table.cells(column).allMatch(cell -> cell.chars().allMatch(Character::isDigit));
    }
}
