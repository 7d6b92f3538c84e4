package io.qonnect.client.analysis.backtest;

import io.qonnect.admission.series.SeriesText;
import io.qonnect.admission.series.ZoneCalendar;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.backtest.MetricSeries.Step;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.reading.Reading.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Joins the calendars of zones to one series. A time in which a zone has no value is left out for all zones, because any value made up for it would change the result. */
public final class MetricSeriesAssembler {
    /** The limit of steps times zones. Uneven times multiply: each change in one zone is a step for all. */
    private static final long MAX_VALUES = 8_000_000;

    /** A zone is refused if all others have values for this many times as long, because it would cut the series short. */
    private static final int RARE = 10;

    private final Map<String, List<Interval>> zones = new LinkedHashMap<>();

    private MetricSeriesAssembler(SortedMap<String, ZoneCalendar> calendars) {
        Instant end = Collections.max(calendars.values().stream()
                .map(calendar -> last(calendar.intervals()).until())
                .toList());
        calendars.forEach((zone, calendar) -> {
            List<Interval> intervals = new ArrayList<>(calendar.intervals());
            if (calendar.openEnded()) {
                intervals.set(
                        intervals.size() - 1,
                        new Interval(
                                last(intervals).from(), end, last(intervals).value()));
            }
            zones.put(zone, intervals);
        });
    }

    /**
     * Returns the series of the time in which all zones have values.
     *
     * @param notes receives a sentence for each time that was left out
     * @throws RequestFailed if there are fewer than two zones or steps
     */
    public static MetricSeries assemble(SortedMap<String, ZoneCalendar> calendars, Consumer<String> notes) {
        if (calendars.size() < 2) {
            throw RequestFailed.refused(
                    "A backtest needs the values of at least two zones, and there are only those of "
                            + SeriesText.listed(calendars.keySet())
                            + ". Add the file of another zone with -f, or name the column of zones with --zone-column.");
        }
        MetricSeriesAssembler assembler = new MetricSeriesAssembler(calendars);
        MetricSeries series = assembler.series();
        assembler.noteWhatIsLeftOut(series, notes);
        return series;
    }

    private MetricSeries series() {
        List<Instant> times = zones.values().stream()
                .flatMap(List::stream)
                .flatMap(interval -> Stream.of(interval.from(), interval.until()))
                .distinct()
                .sorted()
                .toList();
        if ((long) times.size() * zones.size() > MAX_VALUES) {
            throw RequestFailed.refused(zones.size() + " zones with " + times.size()
                    + " different times are too many. Choose zones with --zones, or longer steps with --median-of 1h.");
        }
        List<List<Interval>> calendars = List.copyOf(zones.values());
        int[] position = new int[calendars.size()];
        List<Step> steps = new ArrayList<>();
        List<double[]> values = new ArrayList<>();
        for (int t = 1; t < times.size(); t++) {
            Instant from = times.get(t - 1);
            double[] row = new double[calendars.size()];
            for (int zone = 0; zone < row.length; zone++) {
                List<Interval> intervals = calendars.get(zone);
                while (position[zone] < intervals.size()
                        && !intervals.get(position[zone]).until().isAfter(from)) {
                    position[zone]++;
                }
                boolean known = position[zone] < intervals.size()
                        && !intervals.get(position[zone]).from().isAfter(from);
                row[zone] = known ? intervals.get(position[zone]).value() : Double.NaN;
            }
            if (Arrays.stream(row).noneMatch(Double::isNaN)) {
                steps.add(new Step(from, times.get(t)));
                values.add(row);
            }
        }
        requireCommonTime(steps.size(), times.size());
        return new MetricSeries(List.copyOf(zones.keySet()), steps, values.toArray(double[][]::new));
    }

    /** Fails if the zones share too little time. The error names the zone with the least, which is how a misspelt name shows up. */
    private void requireCommonTime(int steps, int times) {
        if (times < 3) {
            throw RequestFailed.refused("There are values for one time only; a series needs at least two.");
        }
        List<String> shortest = zones.keySet().stream()
                .sorted(Comparator.comparing(this::covered))
                .limit(2)
                .toList();
        String zone = shortest.get(0);
        if (steps < 2
                || (zones.size() > 2 && covered(zone).multipliedBy(RARE).compareTo(covered(shortest.get(1))) < 0)) {
            throw RequestFailed.refused(
                    "The zones have too little time in common: " + SafeText.quoted(zone) + " has values for "
                            + DisplayFormatter.span(covered(zone)) + " between " + start(zone) + " and " + end(zone)
                            + ". Check its name, or choose other zones with --zones. If several files are parts of one zone, name it, as in -f north=FILE.");
        }
    }

    private void noteWhatIsLeftOut(MetricSeries series, Consumer<String> notes) {
        String latest = Collections.max(zones.keySet(), Comparator.comparing(this::start));
        if (zones.keySet().stream().anyMatch(zone -> start(zone).isBefore(start(latest)))) {
            notes.accept("Left out: the time before " + start(latest) + ", when the values of "
                    + SafeText.quoted(latest) + " begin.");
        }
        String earliest = Collections.min(zones.keySet(), Comparator.comparing(this::end));
        if (zones.keySet().stream().anyMatch(zone -> end(zone).isAfter(end(earliest)))) {
            notes.accept("Left out: the time after " + end(earliest) + ", when the values of "
                    + SafeText.quoted(earliest) + " end.");
        }
        List<Step> gaps = IntStream.range(1, series.steps())
                .mapToObj(i -> new Step(
                        /* from= */ series.step(i - 1).until(),
                        /* until= */ series.step(i).from()))
                .filter(gap -> !gap.length().isZero())
                .toList();
        if (!gaps.isEmpty()) {
            Instant first = gaps.get(0).from();
            List<String> lacking = zones.entrySet().stream()
                    .filter(zone -> zone.getValue().stream()
                            .noneMatch(interval -> !interval.from().isAfter(first)
                                    && interval.until().isAfter(first)))
                    .map(Map.Entry::getKey)
                    .toList();
            notes.accept("Left out: " + DisplayFormatter.count(gaps.size(), "gap") + " of "
                    + DisplayFormatter.span(gaps.stream().map(Step::length).reduce(Duration.ZERO, Duration::plus))
                    + " in all. The first begins at " + first + ", in "
                    + (lacking.size() == zones.size() ? "all zones" : SeriesText.listed(lacking))
                    + ". If a missing row means that the value did not change, add --hold.");
        }
    }

    private List<Interval> intervals(String zone) {
        return Objects.requireNonNull(zones.get(zone));
    }

    private Instant start(String zone) {
        return intervals(zone).get(0).from();
    }

    private Instant end(String zone) {
        return last(intervals(zone)).until();
    }

    private Duration covered(String zone) {
        return intervals(zone).stream()
                .map(interval -> Duration.between(interval.from(), interval.until()))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Interval last(List<Interval> intervals) {
        return intervals.getLast();
    }
}
