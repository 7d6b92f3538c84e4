package io.qonnect.qos.reading;

import io.qonnect.kb.cluster.ValueTrend.Range;
import io.qonnect.kb.reading.Reading.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest measurements of one metric from one source, and filters out single outliers.
 *
 * <p>A measurement that is several times larger or smaller than the previous one is held back. It is accepted when the
 * next measurement confirms it. If no further measurement arrives, {@link #acceptIfUncontradicted} accepts it after a
 * delay.
 */
final class MeasurementWindow {

    /**
     * Minimum time for which a replaced value stays in the range that {@link #recent} returns, so that a short spike
     * does not move a component. Does not apply to {@link #SLOW} sources. Also the minimum time for which an outlier
     * waits for confirmation.
     */
    private static final Duration SETTLE = Duration.ofMinutes(1);

    /**
     * A source counts as slow if its measurements are at least this far apart. The newest value of a slow source is
     * used at once, without a settling time.
     */
    private static final Duration SLOW = Duration.ofMinutes(3);

    /**
     * How far back measurements are checked against a constraint, such as a maximum price. A running component leaves
     * its cluster only if all values of this period violate the constraint.
     */
    private static final Duration RECENT_WINDOW = Duration.ofMinutes(5);

    /** A series counts as oscillating if it has changed direction three times within this time. */
    private static final Duration OSCILLATION_WINDOW = Duration.ofMinutes(15);

    /**
     * Threshold for outliers. A measurement needs confirmation if it differs from the previous one by more than this
     * multiple of the smaller of the two, as in a change from 100 to over 400.
     */
    private static final double JUMP = 3;

    /**
     * Relative difference above which a change is significant. A smaller difference between two measurements of a slow
     * source may be noise.
     */
    private static final double SIGNIFICANT_CHANGE = 0.2;

    private static final int MAX_KEPT = 200;

    /** Measurements within this time of each other are downsampled to their extremes. */
    private static final Duration DENSE = Duration.ofSeconds(10);

    private final double negligible;
    private final List<Interval> accepted;
    private @Nullable Interval unconfirmed;

    MeasurementWindow(double negligible, List<Interval> accepted, @Nullable Interval unconfirmed) {
        this.negligible = negligible;
        this.accepted = new ArrayList<>(accepted);
        this.unconfirmed = unconfirmed;
    }

    List<Interval> accepted() {
        return List.copyOf(accepted);
    }

    @Nullable
    Interval unconfirmed() {
        return unconfirmed;
    }

    /**
     * Returns the latest accepted measurement, or null if there is none. While a newer measurement is held back as an
     * outlier, the result takes the outlier's expiry time, so that the metric does not become stale in the meantime.
     */
    @Nullable
    Interval current() {
        Interval last = accepted.isEmpty() ? null : accepted.getLast();
        return last == null || unconfirmed == null
                ? last
                : new Interval(last.from(), unconfirmed.until(), last.value());
    }

    /**
     * Adds a measurement, and returns the measurements that this call accepts. The result is empty if the measurement
     * is out of order or is held back as an outlier. It has two elements if the measurement confirms an earlier
     * outlier.
     */
    List<Interval> add(Interval next) {
        Interval last = current();
        Interval pendingInterval = unconfirmed;
        if (last != null && next.from().isBefore(pendingInterval == null ? last.from() : pendingInterval.from())) {
            return List.of();
        }
        if (last == null || !isJump(last.value(), next.value())) {
            return accept(List.of(next));
        }
        if (pendingInterval == null || pendingInterval.from().equals(next.from())) {
            unconfirmed = next;
            return List.of();
        }
        return accept(isJump(pendingInterval.value(), next.value()) ? List.of(next) : List.of(pendingInterval, next));
    }

    /**
     * Accepts the outlier that is held back, if no further measurement has arrived in time to confirm or refute it. The
     * wait is four times the gap between the last two measurements, and at least {@link #SETTLE}. An outlier that
     * expires during the wait is not accepted.
     *
     * @return the accepted outlier, or an empty list
     */
    List<Interval> acceptIfUncontradicted(Instant now) {
        Interval last = current();
        Interval pendingInterval = unconfirmed;
        if (last == null || pendingInterval == null) {
            return List.of();
        }
        Duration wait = Duration.between(last.from(), pendingInterval.from()).multipliedBy(4);
        Instant due = pendingInterval.from().plus(wait.compareTo(SETTLE) > 0 ? wait : SETTLE);
        return !now.isBefore(due) && due.isBefore(pendingInterval.until())
                ? accept(List.of(pendingInterval))
                : List.of();
    }

    private List<Interval> accept(List<Interval> measurements) {
        unconfirmed = null;
        for (Interval next : measurements) {
            accepted.removeIf(old -> old.from().equals(next.from()));
            accepted.add(next);
            downsample();
            while (accepted.size() > MAX_KEPT
                    || (accepted.size() > 2
                            && accepted.get(1).from().isBefore(next.from().minus(OSCILLATION_WINDOW)))) {
                accepted.remove(0);
            }
        }
        return measurements;
    }

    /**
     * Thins out the measurements of a fast source without losing their minimum and maximum. If the last four lie within
     * {@link #DENSE}, the median of the older three is dropped.
     */
    private void downsample() {
        int size = accepted.size();
        if (size < 4
                || accepted.get(size - 4)
                        .from()
                        .plus(DENSE)
                        .isBefore(accepted.get(size - 1).from())) {
            return;
        }
        List<Interval> dense = accepted.subList(size - 4, size - 1);
        dense.remove(dense.stream()
                .sorted(Comparator.comparingDouble(Interval::value))
                .toList()
                .get(1));
    }

    boolean isJump(double a, double b) {
        return Math.abs(a - b) > JUMP * Math.max(Math.min(Math.abs(a), Math.abs(b)), 10 * negligible);
    }

    /**
     * Returns the lowest and highest recent value. The gain of a move is computed from the less favourable of the two,
     * so that a short spike moves no component. The range covers a longer period while the values oscillate.
     */
    Range recent(Instant now) {
        int size = accepted.size();
        if (isOscillating(now)) {
            return since(now.minus(OSCILLATION_WINDOW));
        }
        if (size < 2 || lastInterval().compareTo(SLOW) >= 0) {
            return Range.of(accepted.get(size - 1).value());
        }
        Duration pastTheNext = lastInterval().multipliedBy(3).dividedBy(2);
        return since(now.minus(Collections.max(List.of(SETTLE, pastTheNext))));
    }

    /**
     * Returns the lowest and highest value of the last minutes, against which constraints such as a maximum price are
     * checked. A slow source may have only one measurement in that period. The previous measurement is therefore
     * included too, if it is recent and differs so little that the change may be noise.
     */
    Range recentRange(Instant now) {
        Range range = since(now.minus(isOscillating(now) ? OSCILLATION_WINDOW : RECENT_WINDOW));
        int size = accepted.size();
        if (size < 2) {
            return range;
        }
        Interval last = accepted.get(size - 1);
        double before = accepted.get(size - 2).value();
        return now.isBefore(last.from().plus(lastInterval().multipliedBy(2)))
                        && !isSignificantChange(before, last.value())
                ? range.with(before)
                : range;
    }

    private Duration lastInterval() {
        return Duration.between(
                accepted.get(accepted.size() - 2).from(), accepted.getLast().from());
    }

    /** Returns the range of the accepted values that were in effect since the given time. */
    private Range since(Instant time) {
        int i = accepted.size() - 1;
        Range range = Range.of(accepted.get(i).value());
        for (; i > 0 && accepted.get(i).from().isAfter(time); i--) {
            range = range.with(accepted.get(i - 1).value());
        }
        return range;
    }

    /** Whether the series has gone up, down, up and down again, or the other way round. */
    private boolean isOscillating(Instant now) {
        double extreme = Double.NaN;
        double direction = 0;
        int legs = 0;
        for (Interval one : accepted) {
            double step = Math.signum(one.value() - extreme);
            if (Double.isNaN(extreme)
                    || one.from().isBefore(now.minus(OSCILLATION_WINDOW))
                    || (direction != 0 && step == direction)) {
                extreme = one.value();
            } else if (isSignificantChange(extreme, one.value())) {
                legs++;
                direction = step;
                extreme = one.value();
            }
        }
        return legs > 3;
    }

    private boolean isSignificantChange(double a, double b) {
        return Math.abs(a - b) > SIGNIFICANT_CHANGE * Math.max(negligible, Math.max(Math.abs(a), Math.abs(b)));
    }
}
