package io.qonnect.admission.series;

import io.qonnect.admission.series.CsvOptions.Setting;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the values of zones from CSV files as they are downloaded, for {@code backtest} and the CSV source. */
public final class CsvSeriesReader {
    private final CsvOptions options;
    private final Consumer<String> notes;

    private CsvSeriesReader(CsvOptions options, Consumer<String> notes) {
        this.options = options;
        Set<String> said = new HashSet<>();
        this.notes = note -> {
            if (said.add(note)) {
                notes.accept(note);
            }
        };
    }

    /**
     * Reads files, and returns the calendar of each zone. Several files may have parts of one zone. For a source, the zone of a file that names none is the empty text.
     *
     * @param notes receives sentences that say how the files were read, and what was assumed or left out
     * @throws InvalidSeriesException if a file is no series, or is ambiguous in a way that changes the result
     */
    public static SortedMap<String, ZoneCalendar> read(
            List<CsvFile> files, CsvOptions options, Consumer<String> notes) {
        return new CsvSeriesReader(options, notes).read(files);
    }

    private SortedMap<String, ZoneCalendar> read(List<CsvFile> files) {
        List<Map.Entry<CsvFile, CsvTable>> tables = files.stream()
                .flatMap(file ->
                        in(file, () -> CsvTable.find(file.text())).stream().map(table -> Map.entry(file, table)))
                .toList();
        for (String column : options.namedColumns()) {
            if (tables.stream()
                    .noneMatch(table -> table.getValue().column(column).isPresent())) {
                CsvTable first = tables.get(0).getValue();
                throw first.problem("No column is named " + SafeText.quoted(column) + ". The columns are "
                                + SeriesText.listed(first.header().cells()) + ".")
                        .in(files.get(0).name());
            }
        }
        List<TableReader> readers = new ArrayList<>();
        int values = 0;
        for (Map.Entry<CsvFile, CsvTable> table : tables) {
            CsvFile file = table.getKey();
            String zone = options.purpose() == CsvOptions.Purpose.SOURCE ? "" : file.zoneByName(files);
            int soFar = values;
            TableReader reader = in(file, () -> new TableReader(file, table.getValue(), zone, soFar, options));
            values += reader.valueCount();
            readers.add(reader);
        }
        List<String> leftOut = new ArrayList<>();
        Set<String> zones = new TreeSet<>();
        if (options.zones().isEmpty()) {
            readers.forEach(reader -> zones.addAll(in(reader.file(), () -> reader.usableZones(leftOut::add))));
        } else {
            zones.addAll(namedZones(readers));
        }
        if (zones.isEmpty()) {
            throw new InvalidSeriesException(0, "The file has no values.")
                    .in(files.get(0).name());
        }
        checkUnits(readers, zones);
        List<Sample> samples = new ArrayList<>();
        readers.forEach(reader -> samples.addAll(in(reader.file(), () -> reader.read(zones, notes))));
        leftOut.forEach(notes);
        return new ZoneCalendarBuilder(options, notes).build(samples);
    }

    private static <T> T in(CsvFile file, Supplier<T> step) {
        try {
            return step.get();
        } catch (InvalidSeriesException problem) {
            throw problem.in(file.name());
        }
    }

    private List<String> namedZones(List<TableReader> readers) {
        Set<String> known = readers.stream()
                .flatMap(reader -> reader.zones().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        return options.zones().stream()
                .map(CsvRowParser::plain)
                .map(name -> known.contains(name)
                        ? name
                        : known.stream()
                                .filter(name::equalsIgnoreCase)
                                .findFirst()
                                .orElseThrow(() -> new InvalidSeriesException(
                                                0,
                                                "There are no values of the zone " + SafeText.quoted(name) + ". "
                                                        + (known.equals(Set.of(""))
                                                                ? "The file names no zone."
                                                                : "The zones are " + SeriesText.listed(known) + "."))
                                        .in(
                                                readers.size() == 1
                                                        ? readers.get(0).file().name()
                                                        : "")))
                .toList();
    }

    private void checkUnits(List<TableReader> readers, Set<String> zones) {
        Map<String, String> units = new TreeMap<>();
        for (TableReader reader : readers) {
            zones.forEach(zone -> reader.unit(zone).ifPresent(unit -> units.put(normalizeUnit(unit), unit)));
            if (units.size() > 1) {
                throw reader.table()
                        .problem("The columns have different units: " + SeriesText.listed(units.values())
                                + ". Choose zones of one unit with " + options.name(Setting.ZONES) + ".")
                        .in(reader.file().name());
            }
        }
        if (options.unit().isEmpty()) {
            return;
        }
        units.remove(normalizeUnit(options.unit()));
        units.values()
                .forEach(found -> notes.accept(
                        "The header has the unit " + SafeText.quoted(found) + ", but the values are taken as "
                                + SafeText.plain(options.unit()) + ", the unit that was given."));
    }

    private static String normalizeUnit(String unit) {
        return unit.toLowerCase(Locale.ROOT)
                .replace("€", "eur")
                .replace("euro", "eur")
                .replace("$", "usd")
                .replace("£", "gbp")
                .replace("hr", "h")
                .replaceAll(" |co2(eq?)?", "");
    }
}
