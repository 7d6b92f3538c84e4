package io.qonnect.admission.series;

import io.qonnect.admission.series.CsvOptions.Setting;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.reading.Reading.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Turns the samples of each zone into intervals. A value holds until the end that its row states, or else as {@link StepDetector} finds. */
final class ZoneCalendarBuilder {
    /** How far a stated end may lie before the next start without being a gap, as in {@code 00:00 - 00:59}. */
    private static final Duration INCLUSIVE_END = Duration.ofMinutes(1);

    private final CsvOptions options;
    private final Consumer<String> notes;
    private final Set<Duration> steps = new TreeSet<>();
    private final Set<String> uneven = new TreeSet<>();
    private int repeated;

    ZoneCalendarBuilder(CsvOptions options, Consumer<String> notes) {
        this.options = options;
        this.notes = notes;
    }

    SortedMap<String, ZoneCalendar> build(List<Sample> samples) {
        SortedMap<String, ZoneCalendar> calendars = new TreeMap<>();
        Map<String, List<Sample>> zones = samples.stream()
                .sorted(Comparator.comparing(Sample::from))
                .collect(Collectors.groupingBy(sample -> sample.raw().zone(), TreeMap::new, Collectors.toList()));
        uneven.addAll(zones.entrySet().stream()
                .filter(zone -> !detect(zone.getValue()).isRegular())
                .map(Map.Entry::getKey)
                .toList());
        if (!uneven.isEmpty()) {
            // one or two rows show no step, so they are read like those of the other zones
            uneven.addAll(zones.entrySet().stream()
                    .filter(zone -> zone.getValue().size() <= 2)
                    .map(Map.Entry::getKey)
                    .toList());
        }
        zones.forEach((zone, rows) -> calendars.put(zone, calendar(rows, uneven.contains(zone))));
        if (repeated > 0) {
            notes.accept("Counted once: " + SeriesText.count(repeated, "repeated value") + ".");
        }
        Duration period = options.medianOf();
        if (period != null) {
            notes.accept("Each value is the median of a zone's rows in " + SeriesText.span(period) + ".");
            return calendars;
        }
        if (!steps.isEmpty()) {
            notes.accept("The rows come in steps of "
                    + steps.stream().limit(5).map(SeriesText::span).collect(Collectors.joining(" and ")) + ".");
        }
        if (!uneven.isEmpty()) {
            notes.accept(
                    "The rows of " + SeriesText.listed(uneven)
                            + " come at uneven times, so each value holds until the next row of its zone, or until its stated end.");
        }
        return calendars;
    }

    private ZoneCalendar calendar(List<Sample> all, boolean changes) {
        Duration period = options.medianOf();
        List<Sample> rows = period == null ? withoutRepetitions(all) : medians(all, period);
        StepDetector detector = detect(rows);
        if (changes) {
            noteMixedSeries(all);
        } else {
            steps.addAll(detector.steps());
        }
        List<Interval> intervals = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Sample row = rows.get(i);
            boolean last = i == rows.size() - 1;
            Instant next = row.from().plus(detector.lengthOf(i, true));
            Instant stated = row.until();
            Instant until;
            if (period != null) {
                until = !last && (changes || options.hold()) ? next : row.from().plus(period);
            } else if (stated == null) {
                until = row.from().plus(detector.lengthOf(i, options.hold()));
            } else if (Duration.between(stated, next).abs().compareTo(INCLUSIVE_END) <= 0
                    || (!last && stated.isAfter(next))) {
                until = next;
            } else {
                until = stated;
            }
            if (row.hasValue()) {
                intervals.add(new Interval(row.from(), until, row.value()));
            }
        }
        Sample last = rows.getLast();
        return new ZoneCalendar(intervals, (changes || options.hold()) && last.hasValue() && last.until() == null);
    }

    private static StepDetector detect(List<Sample> rows) {
        return new StepDetector(rows.stream().map(Sample::from).distinct().toList());
    }

    /** Keeps one sample for each time. Downloads that overlap repeat values, or have one where the earlier download had none yet. */
    private List<Sample> withoutRepetitions(List<Sample> all) {
        List<Sample> rows = new ArrayList<>();
        for (Sample row : all) {
            Sample before = rows.isEmpty() ? null : rows.getLast();
            if (before == null || !before.from().equals(row.from())) {
                rows.add(row);
            } else if (!before.hasValue()) {
                rows.set(rows.size() - 1, row);
            } else if (row.value() == before.value()) {
                repeated++;
            } else if (row.hasValue()) {
                throw RepeatedTimeDiagnoser.diagnose(before, row, options);
            }
        }
        return rows;
    }

    private static List<Sample> medians(List<Sample> all, Duration period) {
        long seconds = period.toSeconds();
        List<Sample> medians = new ArrayList<>();
        all.stream()
                .collect(Collectors.groupingBy(
                        row -> Math.floorDiv(row.from().getEpochSecond(), seconds), TreeMap::new, Collectors.toList()))
                .forEach((index, rows) -> {
                    double[] values = rows.stream()
                            .filter(Sample::hasValue)
                            .mapToDouble(Sample::value)
                            .sorted()
                            .toArray();
                    medians.add(rows.get(0)
                            .with(
                                    Instant.ofEpochSecond(index * seconds),
                                    values.length == 0
                                            ? Double.NaN
                                            : (values[(values.length - 1) / 2] + values[values.length / 2]) / 2));
                });
        return medians;
    }

    /** Warns of a column such as the instance type. Changes of several series seldom share a time, so no repeated time reveals them. */
    private void noteMixedSeries(List<Sample> rows) {
        TableReader reader = rows.get(0).table();
        for (int column : reader.layout().labelColumns()) {
            long kinds = rows.stream()
                    .filter(row -> row.table().equals(reader))
                    .map(row -> row.raw().row().cell(column))
                    .distinct()
                    .count();
            if (kinds > 1 && kinds < rows.size()) {
                notes.accept("The rows of a zone differ in "
                        + SafeText.quoted(reader.table().name(column))
                        + ". If they are separate series, choose one, as in "
                        + options.example(
                                Setting.WHERE,
                                reader.table().name(column) + "="
                                        + rows.get(0).raw().row().cell(column))
                        + ".");
                return;
            }
        }
    }
}
