package io.qonnect.qos.reading;

import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.cluster.ValueTrend.Outlook;
import io.qonnect.kb.cluster.ValueTrend.Range;
import io.qonnect.kb.cluster.ValueTrend.Step;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.Reading.Interval;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time series that one source publishes for one metric of one subject, such as the electricity price of a cluster.
 * Not thread safe.
 *
 * <p>The series holds two kinds of values. Values announced in advance, such as day-ahead prices, form its calendar and
 * are used unchecked. Measured values pass through the outlier filter of {@link MeasurementWindow}. When the last value
 * expires, {@link #fact} still returns it, marked as Stale.
 */
public final class ReadingSeries {

    /** How far into the future announced and forecast values are considered when a move is evaluated. */
    public static final Duration HORIZON = Duration.ofHours(12);

    private static final int MAX_STEPS = 48;
    private static final int MAX_INTERVALS = 2_500;

    /**
     * Interval at which a series is evaluated again while its recent measurements differ or an outlier is held back. In
     * both cases the result of {@link #fact} can change without new input, merely because time passes.
     */
    private static final Duration NARROWING = Duration.ofSeconds(2);

    private final ReadingSubject subject;
    private final String metric;
    private final String unit;
    private final String source;
    private final TreeMap<Instant, Interval> calendar = new TreeMap<>();
    private final MeasurementWindow measurements;
    private final HourlyForecaster forecaster;
    private @Nullable String problem;
    private @Nullable CarbonKind kind;
    private Instant heard;

    /** The stored form of a series. */
    public record StoredSeries(
            ReadingSubject subject,
            String metric,
            String unit,
            String source,
            List<Interval> calendar,
            List<Interval> measurements,
            @Nullable Interval unconfirmed,
            Map<Long, Double> pastHours,
            @Nullable String problem,
            Instant heard,
            @Nullable CarbonKind kind) {}

    /** Creates an empty series for the source, subject, metric and unit of the given reading. */
    public ReadingSeries(Reading template) {
        this(new StoredSeries(
                template.subject(),
                template.metric(),
                template.unit(),
                template.source(),
                List.of(),
                List.of(),
                null,
                Map.of(),
                null,
                Instant.EPOCH,
                template.kind()));
    }

    public ReadingSeries(StoredSeries stored) {
        subject = stored.subject();
        metric = stored.metric();
        unit = stored.unit();
        source = stored.source();
        stored.calendar().forEach(interval -> calendar.put(interval.from(), interval));
        measurements = new MeasurementWindow(Metric.negligible(metric), stored.measurements(), stored.unconfirmed());
        forecaster = new HourlyForecaster(stored.pastHours());
        problem = stored.problem();
        heard = stored.heard();
        kind = stored.kind();
    }

    /** Whether a measurement differs so much from the last one that it needs a confirmation. */
    public static boolean isJump(String metric, double last, double next) {
        return new MeasurementWindow(Metric.negligible(metric), List.of(), null).isJump(last, next);
    }

    public StoredSeries stored() {
        return new StoredSeries(
                subject,
                metric,
                unit,
                source,
                List.copyOf(calendar.values()),
                measurements.accepted(),
                measurements.unconfirmed(),
                forecaster.hours(),
                problem,
                heard,
                kind);
    }

    public ReadingSubject subject() {
        return subject;
    }

    public String metric() {
        return metric;
    }

    public String unit() {
        return unit;
    }

    public String source() {
        return source;
    }

    /** Whether the source has never given a value. */
    public boolean isEmpty() {
        return calendar.isEmpty() && measurements.current() == null;
    }

    /**
     * Whether a {@link Reading} can be added to this series. Returns false if its values are in another unit or currency, or of another {@link CarbonKind}; the caller must then start a new series. A source that only begins to state its kind keeps its series.
     */
    public boolean accepts(Reading reading) {
        return reading.intervals().isEmpty()
                || (reading.unit().equals(unit) && (kind == null || reading.kind() == null || kind == reading.kind()));
    }

    public void add(Reading reading, Instant arrival) {
        problem = reading.problem();
        for (Interval interval : reading.intervals()) {
            heard = arrival;
            kind = reading.kind();
            if (reading.measured()) {
                measurements.add(interval).forEach(counted -> forecaster.add(counted, arrival));
            } else {
                addToCalendar(interval);
            }
        }
        advance(arrival);
        while (calendar.size() > MAX_INTERVALS) {
            calendar.pollLastEntry();
        }
    }

    /** Adds an interval to the calendar of announced values, replacing any values for the same time. */
    private void addToCalendar(Interval next) {
        Map.Entry<Instant, Interval> last = calendar.lowerEntry(next.until());
        if (last != null && last.getValue().until().isAfter(next.until())) {
            calendar.put(
                    next.until(),
                    new Interval(
                            next.until(),
                            last.getValue().until(),
                            last.getValue().value()));
        }
        calendar.subMap(next.from(), next.until()).clear();
        calendar.put(next.from(), next);
    }

    /**
     * Brings the series up to the given time. Accepts an outlier that has waited long enough, and removes announced
     * values that a later one has replaced. Both are added to the history from which forecasts are made.
     */
    private void advance(Instant now) {
        measurements.acceptIfUncontradicted(now).forEach(counted -> forecaster.add(counted, now));
        Instant present = calendar.floorKey(now);
        if (present != null) {
            Map<Instant, Interval> over = calendar.headMap(present);
            over.values().forEach(interval -> forecaster.add(interval, now));
            over.clear();
        }
    }

    /** Returns the metric's value at the time {@code now}, which must not be earlier than in a previous call. */
    public Fact fact(Instant now) {
        advance(now);
        Interval measured = measurements.current();
        Map.Entry<Instant, Interval> entry = calendar.floorEntry(now);
        Interval planned = entry == null ? null : entry.getValue();
        boolean byMeasurement = measured != null && (planned == null || takesPrecedence(measured, planned, now));
        Interval present = byMeasurement ? measured : planned;
        if (present == null) {
            return Fact.unknown(
                    unit,
                    source,
                    problem != null || calendar.isEmpty()
                            ? describeProblem("no value")
                            : "the values of source " + source + " begin at " + calendar.firstKey());
        }
        Range exact = Range.of(present.value());
        Range recent =
                byMeasurement ? measurements.recent(now.isBefore(present.until()) ? now : present.from()) : exact;
        Range recentRange =
                byMeasurement ? measurements.recentRange(now.isBefore(present.until()) ? now : present.from()) : exact;
        if (!now.isBefore(present.until())) {
            ValueTrend over = new ValueTrend(present.until(), recent, recentRange, null, Outlook.None, List.of(), null);
            return new Fact(
                    present.value(),
                    unit,
                    FactState.Stale,
                    source,
                    heard,
                    describeProblem("no value since " + present.until().truncatedTo(ChronoUnit.SECONDS)),
                    over,
                    null,
                    kind,
                    null);
        }
        List<Step> steps = calendar.subMap(now, false, now.plus(HORIZON), false).values().stream()
                .limit(MAX_STEPS)
                .map(interval -> new Step(interval.from(), interval.value()))
                .toList();
        ValueTrend.Hours later = CalendarAverager.after(
                calendar, steps.isEmpty() ? now : steps.getLast().from(), now);
        Outlook outlook = steps.isEmpty() && byMeasurement ? Outlook.None : Outlook.Calendar;
        if (steps.isEmpty() && present.until().isBefore(now.plus(HORIZON))) {
            steps = forecaster.forecast(now, present.value(), HORIZON);
            outlook = steps.isEmpty() ? outlook : Outlook.PastWeek;
            later = later == null ? forecaster.dayAfter(now, present.value(), HORIZON) : later;
        }
        Interval pendingInterval = measurements.unconfirmed();
        Instant until = calendar.isEmpty()
                ? present.until()
                : Collections.max(
                        List.of(present.until(), calendar.lastEntry().getValue().until()));
        return new Fact(
                present.value(),
                unit,
                FactState.Fresh,
                source,
                heard,
                null,
                new ValueTrend(
                        until,
                        recent,
                        recentRange,
                        pendingInterval == null ? null : pendingInterval.value(),
                        outlook,
                        steps,
                        later),
                null,
                kind,
                null);
    }

    /**
     * Whether a measured interval takes precedence over one that was announced in advance. An interval that is still
     * valid wins over an expired interval; otherwise the later interval wins.
     */
    private static boolean takesPrecedence(Interval measured, Interval planned, Instant now) {
        boolean valid = now.isBefore(measured.until());
        return valid == now.isBefore(planned.until()) ? !measured.from().isBefore(planned.from()) : valid;
    }

    private String describeProblem(String what) {
        return "source " + source + " has " + what + (problem == null ? "" : ": " + Phrases.clause(problem));
    }

    /** Returns the next time at which the metric's value may change without a new reading. */
    public Instant nextChange(Instant now) {
        ValueTrend trend = fact(now).course();
        Stream.Builder<Instant> times =
                Stream.<Instant>builder().add(HourlyForecaster.start(HourlyForecaster.hour(now) + 1));
        Optional.ofNullable(measurements.current()).map(Interval::until).ifPresent(times::add);
        Optional.ofNullable(calendar.floorEntry(now))
                .map(entry -> entry.getValue().until())
                .ifPresent(times::add);
        Optional.ofNullable(calendar.higherKey(now)).ifPresent(times::add);
        if (trend != null
                && now.isBefore(trend.until())
                && (trend.unconfirmed() != null
                        || trend.lately().low() < trend.lately().high())) {
            times.add(now.plus(NARROWING));
        }
        return times.build()
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }
}
