package io.qonnect.client.backtest.csv;

import io.qonnect.client.backtest.MetricSeries;
import io.qonnect.kb.reader.SafeText;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a series from a CSV file.
 *
 * @param unit the unit that the values are said to have
 * @param timeZone the time zone of times without an offset; null = UTC
 * @param zones the zones to read; empty = all that have values
 * @param valueColumn the column of values in a file with a column of zones; null = detect the column, which must be
 *     unambiguous
 */
public record CsvSeriesReader(
        String unit,
        @Nullable ZoneId timeZone,
        List<String> zones,
        @Nullable String valueColumn) {
    /**
     * Matches the header of a column of averages or totals, which must not be read as a zone. A leading "? " matches
     * too, because saving a file as Windows-1252 turns the average sign into a question mark.
     */
    private static final Pattern SUMMARY =
            Pattern.compile("(?i)^([∅Ø⌀?] |(average|mean|total|sum|summe|mittelwert|durchschnitt)\\b)");

    /**
     * Reads the bytes of a file. The zones of the series are in alphabetical order.
     *
     * @param warnings receives a sentence for everything that was assumed or left out
     * @throws InvalidSeriesException if the series is incomplete, or ambiguous in a way that changes the result
     */
    public MetricSeries read(byte[] bytes, Consumer<String> warnings) {
        CsvTable table = CsvTable.find(CsvRowParser.decode(bytes));
        ColumnLayout columns = new ColumnLayout(table);
        List<RawSample> all = columns.samples(valueColumn);
        NavigableSet<String> chosen = zones.isEmpty() ? usable(all, columns.isWide(), warnings) : named(all);
        // keep a row without a zone, so that it is refused later with its line number
        List<RawSample> samples = all.stream()
                .filter(sample ->
                        chosen.contains(sample.zone()) || sample.zone().isEmpty())
                .toList();
        samples.stream().filter(sample -> sample.zone().isEmpty()).findFirst().ifPresent(sample -> {
            throw new InvalidSeriesException(
                    sample.line(), "The row has no zone. Add it, or remove the row if it holds totals.");
        });
        if (chosen.size() < 2) {
            throw new InvalidSeriesException(
                    table.header().line(),
                    "A backtest needs the values of at least two zones, and there are "
                            + (chosen.isEmpty() ? "none" : "only those of " + listed(chosen))
                            + ". The columns must be time, zone and value, or a time and one for each zone.");
        }
        checkUnits(
                table.header(),
                chosen.stream()
                        .flatMap(zone -> columns.unit(zone).stream())
                        .collect(Collectors.toCollection(TreeSet::new)),
                warnings);
        TimeCellParser times = new TimeCellParser(samples, columns.isUtc() ? ZoneOffset.UTC : timeZone, warnings);
        return new MetricSeriesAssembler(
                        List.copyOf(chosen), samples, times, NumberCellParser.of(samples, table.separator()))
                .series(warnings);
    }

    private static NavigableSet<String> usable(List<RawSample> all, boolean wide, Consumer<String> warnings) {
        NavigableSet<String> usable = withNumbers(all);
        NavigableSet<String> empty = zonesOf(all, sample -> !usable.contains(sample.zone()));
        if (!empty.isEmpty()) {
            warnings.accept("Left out, without any number: " + listed(empty) + ".");
        }
        List<String> summaries = usable.stream()
                .filter(zone -> wide && SUMMARY.matcher(zone).find())
                .toList();
        if (!summaries.isEmpty()) {
            warnings.accept("Left out, as an average or a total of zones: " + listed(summaries) + ".");
            summaries.forEach(usable::remove);
        }
        return usable;
    }

    private NavigableSet<String> named(List<RawSample> all) {
        NavigableSet<String> known = withNumbers(all);
        NavigableSet<String> named = new TreeSet<>();
        for (String wanted : zones) {
            String name = CsvRowParser.plain(wanted);
            named.add(
                    known.contains(name)
                            ? name
                            : known.stream()
                                    .filter(name::equalsIgnoreCase)
                                    .findFirst()
                                    .orElseThrow(() -> new InvalidSeriesException(
                                            0,
                                            "The file has no values of the zone " + SafeText.quoted(name)
                                                    + ". Its zones are " + listed(known) + ".")));
        }
        return named;
    }

    private static NavigableSet<String> withNumbers(List<RawSample> all) {
        return zonesOf(all, sample -> NumberCellParser.isNumber(sample.value()));
    }

    private static NavigableSet<String> zonesOf(List<RawSample> all, Predicate<RawSample> wanted) {
        return all.stream()
                .filter(wanted)
                .map(RawSample::zone)
                .filter(zone -> !zone.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void checkUnits(Row header, Set<String> units, Consumer<String> warnings) {
        if (units.stream().map(CsvSeriesReader::normalizeUnit).distinct().count() > 1) {
            throw new InvalidSeriesException(
                    header.line(),
                    "The columns have different units: " + listed(units) + ". Choose zones of one unit with --zones.");
        }
        units.stream()
                .filter(found -> !normalizeUnit(found).equals(normalizeUnit(unit)))
                .findFirst()
                .ifPresent(found -> warnings.accept("The header has the unit " + SafeText.quoted(found)
                        + ", but the values are taken as " + SafeText.plain(unit) + ", as --unit says."));
    }

    private static String normalizeUnit(String unit) {
        return unit.toLowerCase(Locale.ROOT)
                .replace("€", "eur")
                .replace("euro", "eur")
                .replace("$", "usd")
                .replace("£", "gbp")
                .replaceAll(" |co2(eq?)?", "");
    }

    private static String listed(Collection<String> names) {
        return names.stream().limit(30).map(SafeText::quoted).collect(Collectors.joining(", "))
                + (names.size() > 30 ? ", ..." : "");
    }
}
