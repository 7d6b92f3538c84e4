package io.qonnect.admission.series;

import io.qonnect.admission.series.CsvOptions.Setting;
import io.qonnect.kb.problem.SafeText;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the samples of one table of a file, and says how it has read them. */
final class TableReader {

    /** The limit of values in all files, which fit into the heap of the command line. */
    private static final int MAX_VALUES = 1_500_000;

    private final CsvFile file;
    private final CsvTable table;
    private final CsvOptions options;
    private final TimeColumns times;
    private final ColumnLayout layout;
    private final @Nullable ZoneId timeZone;
    private final List<RawSample> samples = new ArrayList<>();
    private final Set<String> zonesWithNumbers = new HashSet<>();

    /** The unit that the header names for each zone's values. */
    private final Map<String, String> units = new HashMap<>();

    private final String zonesOrigin;
    private boolean assumesUtc;

    /**
     * Detects the layout of a table. Options that name a column which this table lacks are meant for another file.
     *
     * @param zoneByName the zone of a table that names none; empty = it stays without a name
     * @param valuesSoFar how many values the tables before this one have
     */
    TableReader(CsvFile file, CsvTable whole, String zoneByName, int valuesSoFar, CsvOptions options) {
        this.file = file;
        this.options = options;
        table = filtered(whole, options.where());
        times = new TimeColumns(table);
        layout = new ColumnLayout(table, times, options);
        timeZone = times.isUtc()
                ? ZoneOffset.UTC
                : Optional.ofNullable(options.timeZone()).or(times::marketTime).orElse(null);
        int room = MAX_VALUES - valuesSoFar;
        Optional<Integer> zoneColumn = layout.zoneColumn();
        String given = file.zone();
        if (given != null) {
            if (layout.isWide()
                    || zoneColumn
                            .filter(column -> table.distinctCells(column).size() > 1)
                            .isPresent()) {
                throw table.problem("The file is given as the zone " + SafeText.quoted(given)
                        + ", but it has several. Choose one with "
                        + options.name(layout.isWide() ? Setting.COLUMN : Setting.WHERE) + ".");
            }
            zonesOrigin = "the zone " + SafeText.quoted(given) + " as given";
            collect(room, (row, column) -> given);
        } else if (zoneColumn.isPresent()) {
            zonesOrigin = "zones from " + SafeText.quoted(table.name(zoneColumn.get()));
            collect(room, (row, column) -> row.cell(zoneColumn.get()));
        } else if (layout.isWide()) {
            zonesOrigin = "each column is taken as a zone";
            List<String> names = table.header().cells().stream()
                    .map(ColumnNames::withoutUnit)
                    .toList();
            collect(room, (row, column) -> names.get(column));
        } else {
            String zone = layout.zoneInHeader().orElse(zoneByName);
            zonesOrigin = "the zone " + SafeText.quoted(zone) + " from "
                    + (layout.zoneInHeader().isPresent() ? "the header" : "the file's name");
            collect(room, (row, column) -> zone);
        }
    }

    private static CsvTable filtered(CsvTable whole, Map<String, String> where) {
        CsvTable table = whole;
        for (Map.Entry<String, String> condition : where.entrySet()) {
            Optional<Integer> column = whole.column(condition.getKey());
            table = column.isPresent() ? table.where(column.get(), condition.getValue()) : table;
        }
        return table;
    }

    private void collect(int room, BiFunction<Row, Integer, String> zoneOf) {
        Set<String> wanted = options.zones().stream()
                .map(CsvRowParser::plain)
                .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
        List<Optional<String>> unitOfColumn =
                table.header().cells().stream().map(ColumnNames::unit).toList();
        for (Row row : table.rows()) {
            if (row.cells().size() > unitOfColumn.size()) {
                throw new InvalidSeriesException(
                        row.line(),
                        "The row has " + row.cells().size() + " cells, but the header names " + unitOfColumn.size()
                                + " columns. Name every column, and put numbers with a decimal comma in quotation marks.");
            }
            if (samples.size() > room) {
                throw new InvalidSeriesException(
                        0,
                        "There are more than " + MAX_VALUES + " values. Choose zones with "
                                + options.name(Setting.ZONES) + ", or take a shorter time.");
            }
            TimeColumns.Span span = times.of(row);
            for (int column : layout.valueColumns()) {
                String zone = zoneOf.apply(row, column);
                if (!zonesWithNumbers.contains(zone)
                        && !lacksZone(zone)
                        && NumberCellParser.isNumber(row.cell(column))) {
                    zonesWithNumbers.add(zone);
                }
                if (wanted.isEmpty() || wanted.contains(zone)) {
                    unitOfColumn.get(column).ifPresent(unit -> units.put(zone, unit));
                    samples.add(new RawSample(row, span.start(), span.end(), zone, row.cell(column)));
                }
            }
        }
    }

    CsvFile file() {
        return file;
    }

    CsvTable table() {
        return table;
    }

    ColumnLayout layout() {
        return layout;
    }

    /** Whether times without an offset were taken as UTC. Known after {@link #read}. */
    boolean assumesUtc() {
        return assumesUtc;
    }

    Optional<String> unit(String zone) {
        return Optional.ofNullable(units.get(zone));
    }

    /** Returns the zones that have at least one number. */
    Set<String> zones() {
        return new TreeSet<>(zonesWithNumbers);
    }

    int valueCount() {
        return samples.size();
    }

    /** Returns the zones that are read unless the user names some: those with numbers that are no average of others. */
    Set<String> usableZones(Consumer<String> notes) {
        Set<String> usable = zones();
        Set<String> empty = new TreeSet<>(
                layout.isWide()
                        ? table.names(layout.columnsWithoutNumbers()).stream()
                                .map(ColumnNames::withoutUnit)
                                .toList()
                        : List.of());
        for (RawSample sample : samples) {
            if (lacksZone(sample.zone())) {
                throw new InvalidSeriesException(
                        sample.line(),
                        "The row has no zone in "
                                + SeriesText.listed(
                                        table.names(layout.zoneColumn().stream().toList()))
                                + ". Name the zones to read with " + options.name(Setting.ZONES)
                                + ", or another column with " + options.name(Setting.ZONE_COLUMN) + ".");
            }
            if (!usable.contains(sample.zone())) {
                empty.add(sample.zone());
            }
        }
        if (!empty.isEmpty()) {
            notes.accept("Left out, without any number: " + SeriesText.listed(empty) + ".");
        }
        List<String> summaries = usable.stream()
                .filter(zone ->
                        layout.isWide() && ColumnNames.SUMMARY.matcher(zone).find())
                .toList();
        if (!summaries.isEmpty()) {
            notes.accept("Left out, as an average or a total of zones: " + SeriesText.listed(summaries) + ".");
            summaries.forEach(usable::remove);
        }
        return usable;
    }

    private boolean lacksZone(String zone) {
        return zone.isEmpty() && layout.zoneColumn().isPresent();
    }

    /** Parses the samples of some zones, in the order of the file. */
    List<Sample> read(Set<String> zones, Consumer<String> notes) {
        List<RawSample> chosen =
                samples.stream().filter(sample -> zones.contains(sample.zone())).toList();
        if (chosen.isEmpty()) {
            notes.accept(SafeText.file(file.name()) + " is left out, because it has no values of the chosen zones.");
            return List.of();
        }
        boolean plain = isPlainCalendar();
        TimeCellParser clock = new TimeCellParser(chosen, timeZone, plain, options);
        NumberCellParser numbers = (plain
                        ? NumberCellParser.ofPlainCalendar(chosen, table.separator())
                        : Optional.<NumberCellParser>empty())
                .orElseGet(() -> NumberCellParser.of(chosen, table.separator()));
        assumesUtc = timeZone == null && clock.hasLocalTimes();
        notes.accept(describe(chosen, clock, numbers));
        if (clock.isOrderGuessed()) {
            String date = "Dates such as " + SafeText.quoted(chosen.get(0).time());
            if (options.purpose() == CsvOptions.Purpose.SOURCE) {
                throw new InvalidSeriesException(
                        chosen.get(0).line(),
                        date
                                + " may begin with the day or the month. Write them as 2025-03-01, or add rows of another day.");
            }
            notes.accept(date + " are read with the day first.");
        }
        if (assumesUtc) {
            notes.accept("The times have no offset and are read as UTC. Name their zone with "
                    + options.name(Setting.TIME_ZONE) + ".");
        }
        List<Sample> parsed = new ArrayList<>();
        for (RawSample raw : chosen) {
            clock.startOf(raw)
                    .ifPresent(from -> parsed.add(
                            new Sample(this, raw, from, clock.endOf(raw, from).orElse(null), numbers.read(raw))));
        }
        return parsed;
    }

    /** Whether the table is a source's calendar in the form that the CSV Kamelet also reads without this class, and must read alike. */
    private boolean isPlainCalendar() {
        return options.purpose() == CsvOptions.Purpose.SOURCE && table.isPlain();
    }

    private String describe(List<RawSample> chosen, TimeCellParser clock, NumberCellParser numbers) {
        String zones =
                SeriesText.listed(chosen.stream().map(RawSample::zone).collect(Collectors.toCollection(TreeSet::new)));
        return SafeText.file(file.name()) + ": " + SeriesText.count(table.rows().size(), "row") + "; times from "
                + SeriesText.listed(times.names())
                + (timeZone != null && clock.hasLocalTimes()
                        ? " in " + timeZone.getId().replaceFirst("^Z$", "UTC")
                        : "")
                + (layout.isWide() ? "" : "; values from " + SeriesText.listed(table.names(layout.valueColumns())))
                + (numbers.hasDecimalComma() ? "; decimal commas" : "")
                + "; " + zonesOrigin + (layout.isWide() || layout.zoneColumn().isPresent() ? ": " + zones : "") + ".";
    }
}
