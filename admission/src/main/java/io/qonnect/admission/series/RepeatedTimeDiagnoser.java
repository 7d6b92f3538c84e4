package io.qonnect.admission.series;

import io.qonnect.admission.series.CsvOptions.Setting;
import io.qonnect.kb.problem.SafeText;
import java.time.*;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out why a zone has two values for one time. The cause is nearly always a wrong guess of the reader, so the advice is an option and not a change of the file. */
final class RepeatedTimeDiagnoser {
    private static final Set<Month> MONTHS_OF_CLOCK_CHANGES =
            Set.of(Month.MARCH, Month.APRIL, Month.OCTOBER, Month.NOVEMBER);

    private RepeatedTimeDiagnoser() {}

    static InvalidSeriesException diagnose(Sample first, Sample second, CsvOptions options) {
        boolean sameFile =
                first.table().file().name().equals(second.table().file().name());
        String zone = second.raw().zone();
        return new InvalidSeriesException(
                        second.raw().line(),
                        (zone.isEmpty() ? "There are" : SafeText.quoted(zone) + " has") + " two values for "
                                + SafeText.quoted(second.raw().time()) + ", here and in line "
                                + first.raw().line()
                                + (sameFile
                                        ? ". " + adviseOnTable(first, second, options)
                                        : " of "
                                                + SafeText.file(
                                                        first.table().file().name()) + ". "
                                                + adviseOnFiles(second, options)))
                .in(second.table().file().name());
    }

    private static String adviseOnFiles(Sample sample, CsvOptions options) {
        if (sample.table().layout().isWide()) {
            return "If each file is one zone, name its column of values with " + options.name(Setting.COLUMN) + ".";
        }
        return options.purpose() == CsvOptions.Purpose.BACKTEST
                ? "If the files are of different zones, name each, as in -f north=FILE."
                : "Unpack the archive, and give each file a source.";
    }

    private static String adviseOnTable(Sample first, Sample second, CsvOptions options) {
        CsvTable table = second.table().table();
        ColumnLayout layout = second.table().layout();
        List<Integer> differing = layout.labelColumns().stream()
                .filter(column -> !first.raw()
                        .row()
                        .cell(column)
                        .equals(second.raw().row().cell(column)))
                .toList();
        Optional<Integer> label = differing.stream()
                .filter(column ->
                        table.distinctCells(column).size() <= table.rows().size() / 2 + 1)
                .findFirst();
        if (second.table().assumesUtc()
                && isAtClockChange(second)
                && (label.isEmpty() || layout.zoneColumn().isEmpty())) {
            return "If summer time ends here, name the clock's zone, as in "
                    + options.example(Setting.TIME_ZONE, "Europe/Berlin") + ".";
        }
        if (label.isPresent()) {
            String name = table.name(label.get());
            String where = options.example(
                    Setting.WHERE, name + "=" + first.raw().row().cell(label.get()));
            String zones = options.example(Setting.ZONE_COLUMN, name);
            return layout.zoneColumn().isPresent()
                    ? "The rows differ in " + SafeText.quoted(name) + ". Choose one of its values, as in " + where
                            + ". It has " + SeriesText.listed(table.distinctCells(label.get())) + "."
                    : "The rows differ in " + SeriesText.listed(table.names(differing))
                            + ". Name the column of zones, as in " + zones + ", or choose rows, as in " + where + ".";
        }
        return (layout.isWide()
                        ? "If a column holds the zones, name it with " + options.name(Setting.ZONE_COLUMN) + "."
                        : "No column tells them apart.")
                + " If the rows mix several series, such as the availability zones of a region, take each day's median with "
                + options.example(Setting.MEDIAN_OF, "1d") + ".";
    }

    /** Whether a clock time that was read as UTC lies in a night in which clocks may go back. */
    private static boolean isAtClockChange(Sample sample) {
        LocalDateTime clock = LocalDateTime.ofInstant(sample.from(), ZoneOffset.UTC);
        return clock.getDayOfWeek() == DayOfWeek.SUNDAY
                && clock.getHour() >= 1
                && clock.getHour() <= 3
                && MONTHS_OF_CLOCK_CHANGES.contains(clock.getMonth());
    }
}
