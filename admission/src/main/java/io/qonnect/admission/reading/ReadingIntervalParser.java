package io.qonnect.admission.reading;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.DataRateParser;
import io.qonnect.kb.quantity.DurationParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.kb.reading.Reading.Interval;
import io.qonnect.kb.reading.TrafficMetric;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the field {@code value} or {@code values} of a record in the topic {@code readings} into metric values, each
 * with the period in which it holds.
 */
final class ReadingIntervalParser {

    private static final int MAX_INTERVALS = 700;
    private static final Duration DEFAULT_VALIDITY = Duration.ofHours(1);

    /**
     * How far in the past or future a value's period may lie. This also catches Unix times that were given in
     * milliseconds instead of seconds.
     */
    private static final Duration MAX_TIME_FROM_NOW = Duration.ofDays(8);

    /** Maximum time by which a measurement may be in the future, because the clock of its producer may be ahead. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /**
     * Upper limit for timestamps, in epoch seconds. Later times are clamped to this limit, so that adding a duration
     * cannot overflow.
     */
    private static final long LAST_SECOND = 1L << 42;

    private final ValueChecks checks;
    private final String metric;
    private final boolean isTraffic;
    private final String unit;
    private final Instant arrival;
    private @Nullable String baseUnit;

    ReadingIntervalParser(ValueChecks checks, String metric, boolean ofComponent, String unit, Instant arrival) {
        this.isTraffic = ofComponent && TrafficMetric.of(metric).isPresent();
        this.checks = checks;
        this.metric = metric;
        this.unit = unit;
        this.arrival = arrival;
    }

    /** Returns the unit of the values that were read. */
    String baseUnit() {
        return Objects.requireNonNullElse(baseUnit, "");
    }

    boolean hasNoFutureInterval(List<Interval> intervals) {
        return intervals.stream().noneMatch(interval -> interval.from().isAfter(arrival.plus(SKEW)));
    }

    List<Interval> read(LocatedValue reading) {
        if (reading.field("value").isPresent()) {
            return interval(reading).stream().toList();
        }
        return reading.field("values")
                .filter(checks::isList)
                .map(this::calendar)
                .orElse(List.of());
    }

    private List<Interval> calendar(LocatedValue at) {
        List<LocatedValue> items = at.items();
        if (items.isEmpty() || items.size() > MAX_INTERVALS) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "has " + items.size() + " entries",
                    "it must have 1 to " + MAX_INTERVALS,
                    "Publish a longer series in several readings"));
            return List.of();
        }
        List<Interval> intervals = new ArrayList<>();
        for (LocatedValue item : items) {
            if (checks.isObject(item)) {
                checks.fields(item, List.of("from", "until", "validFor", "value"), List.of());
                checks.required(item, "from", "Write the time from which the value holds")
                        .flatMap(from -> interval(item))
                        .ifPresent(intervals::add);
            }
        }
        intervals.sort(Comparator.comparing(Interval::from));
        for (int i = 1; i < intervals.size(); i++) {
            if (intervals.get(i).from().isBefore(intervals.get(i - 1).until())) {
                checks.add(at.problem(
                        ErrorCodes.VALUE,
                        "has two values for " + intervals.get(i).from(),
                        "its intervals must not overlap",
                        "Give each entry its until"));
                break;
            }
        }
        return intervals;
    }

    private Optional<Interval> interval(LocatedValue at) {
        Optional<Double> value =
                checks.required(at, "value", "Write value: 12.5").flatMap(this::value);
        Instant from = at.field("from").flatMap(this::time).orElse(arrival);
        Instant until = at.field("until")
                .flatMap(this::time)
                .orElseGet(
                        () -> from.plus(at.field("validFor").flatMap(this::span).orElse(DEFAULT_VALIDITY)));
        if (from.isAfter(arrival.plus(MAX_TIME_FROM_NOW)) || until.isBefore(arrival.minus(MAX_TIME_FROM_NOW))) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "is for " + from,
                    "it must be for a time within " + MAX_TIME_FROM_NOW.toDays() + " days of now",
                    "Check the producer's clock, and that Unix times are in seconds"));
        } else if (!until.isAfter(from)) {
            checks.add(at.problem(
                    ErrorCodes.VALUE, "ends at " + until, "it must end after it begins, at " + from, "Correct until"));
        }
        return value.map(number -> new Interval(from, until, number));
    }

    private Optional<Double> value(LocatedValue at) {
        String text = at.value().isContainerNode() ? "" : (at.value().asText() + " " + unit).strip();
        ParsedQuantity<Amount> parsed = isTraffic
                ? DataRateParser.parse(text).map(rate -> new Amount(rate, DataRateParser.UNIT))
                : LenientMetricValueParser.parse(metric, text);
        Amount amount = parsed.orNull();
        if (amount == null) {
            checks.add(at.problem(ErrorCodes.UNIT, parsed.found(), parsed.allowed(), "Correct the value or the unit"));
        } else if (baseUnit != null && !baseUnit.equals(amount.unit())) {
            checks.add(at.wrong(
                    ErrorCodes.UNIT,
                    "all values of a reading must have the same unit",
                    "Write the unit once, as unit"));
        } else {
            baseUnit = amount.unit();
        }
        return parsed.value().map(Amount::value);
    }

    private Optional<Instant> time(LocatedValue at) {
        double seconds = at.value().doubleValue();
        if (at.value().isNumber() && seconds >= 0 && seconds < LAST_SECOND) {
            return Optional.of(Instant.ofEpochMilli(Math.round(seconds * 1000)));
        }
        try {
            return Optional.of(OffsetDateTime.parse(at.value().asText()).toInstant())
                    .map(time -> time.getEpochSecond() > LAST_SECOND ? Instant.ofEpochSecond(LAST_SECOND) : time);
        } catch (DateTimeParseException notATime) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "it must be a time with its offset, or Unix seconds",
                    "Write it as 2026-05-04T10:00:00Z"));
            return Optional.empty();
        }
    }

    private Optional<Duration> span(LocatedValue at) {
        ParsedQuantity<Duration> parsed = DurationParser.parse(at.value().asText());
        if (!parsed.isOk()) {
            checks.add(at.problem(ErrorCodes.VALUE, parsed.found(), parsed.allowed(), "Write validFor: 5m"));
        }
        return parsed.value();
    }
}
