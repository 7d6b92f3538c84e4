package io.qonnect.qos.reading;

import io.qonnect.kb.cluster.ValueTrend;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Learns how many watts a core adds, from what a meter shows before and after the requested load of a cluster changes. Only such steps count, so a meter that drifts or changes for other reasons teaches nothing wrong. Not thread safe.
 */
public final class LoadStepFit {
    /** How long a meter may need to show a new load. */
    private static final Duration LAG = Duration.ofSeconds(90);
    /** How long after a step the meter's values are still put down to the step. */
    private static final Duration STEP_LENGTH = Duration.ofMinutes(6);
    /** The longest time between the values before and after a step. */
    private static final Duration MAX_GAP = Duration.ofHours(1);
    /** The smallest change of load that is a step, as a share of a node's cores. */
    private static final double MIN_STEP = 0.02;
    /** A change of the nodes' size by this share means other hardware, so that the fit starts again. */
    private static final double OTHER_HARDWARE = 0.1;
    /** How many values at one load are averaged, and how many differences between them tell the meter's noise. */
    private static final int WINDOW = 8;

    /** The difference between successive values, as a share of the value, that stands in for those that were not seen yet. */
    private static final double ASSUMED_NOISE = 0.02;
    /** The least noise, as a share of the value. Even an exact meter errs by changes of load that are too small to be steps. */
    private static final double LEAST_NOISE = 0.003;
    /** Turns the noise into about four standard errors of the difference of two full windows, because the noise is itself only estimated. */
    private static final double NOISE_TO_ERROR = 2.5;

    /**
     * The sums of a least-squares line through the steps. This is all that must survive a restart.
     *
     * @param nodeCores the size of the nodes whose steps were added
     * @param squares the sum of the squared steps of load, in cores per node
     * @param products the sum of each step of load times its step of watts
     */
    public record Sums(double nodeCores, double squares, double products) {
        /** Adds a step. Older steps fade once the sums weigh as much as one step from an empty to a full node. */
        Sums plus(double cores, double watts, double weight) {
            double allSquares = squares + weight * cores * cores;
            double fading = Math.min(1, nodeCores * nodeCores / allSquares);
            return new Sums(nodeCores, fading * allSquares, fading * (products + weight * cores * watts));
        }
    }

    /** The mean of the meter's latest values at one load. */
    private record Level(double cores, double watts, int count, Instant at) {}

    private record LoadChange(Instant at, double from) {}

    private final Deque<LoadChange> changes = new ArrayDeque<>();
    private final Deque<Double> differences = new ArrayDeque<>();
    private Sums closed;
    private Sums sums;
    private double load = Double.NaN;
    private double steadyLoad = Double.NaN;
    private Instant steadySince = Instant.EPOCH;
    private @Nullable Level before;
    private @Nullable Level present;
    private double lastWatts;
    private Instant measuredAt = Instant.MIN;
    private double measuredLoad;
    private ValueTrend.Range measuredLoads = ValueTrend.Range.of(0);

    public LoadStepFit(Sums stored) {
        closed = stored;
        sums = stored;
    }

    public Sums sums() {
        return sums;
    }

    /** Whether the fit was made for nodes of about this size. */
    public boolean isFor(double nodeCores) {
        return Math.abs(nodeCores - sums.nodeCores()) <= OTHER_HARDWARE * nodeCores;
    }

    /** Notes the present load, in requested cores per node. */
    public void setLoad(double cores, Instant now) {
        load = cores;
        if (Double.isNaN(steadyLoad)) {
            steadyLoad = cores;
            // the load before a start of this process is not known, and the meter may still show it
            changes.add(new LoadChange(now, 0));
            changes.add(new LoadChange(now, sums.nodeCores()));
        } else if (Math.abs(cores - steadyLoad) > MIN_STEP * sums.nodeCores()) {
            changes.add(new LoadChange(now, steadyLoad));
            steadyLoad = cores;
            steadySince = now;
            closed = sums;
            before = present == null ? before : present;
            present = null;
        }
        changes.removeIf(change -> change.at().plus(STEP_LENGTH).isBefore(now));
    }

    /** Adds the meter's value, unless the value is already known. */
    public void measure(double watts, Instant at) {
        if (!at.isAfter(measuredAt)) {
            return;
        }
        measuredAt = at;
        lastWatts = present == null ? watts : lastWatts;
        measuredLoad = load;
        measuredLoads = ValueTrend.Range.of(load);
        changes.stream()
                .filter(change -> change.at().plus(LAG).isAfter(at))
                .forEach(change -> measuredLoads = measuredLoads.with(change.from()));
        if (steadySince.plus(LAG).isAfter(at)) {
            measuredLoad = loadThatExplains(watts);
            return;
        }
        Level level = withValue(watts, at);
        Level earlier = before;
        if (earlier != null
                && !earlier.at().plus(MAX_GAP).isBefore(at)
                && Math.abs(level.cores() - earlier.cores()) > MIN_STEP * sums.nodeCores()
                && (level.count() == 1 || !steadySince.plus(STEP_LENGTH).isBefore(at))) {
            // a step between two single values is noisier than one between two full windows, whose weight is 1
            double weight = 2.0 / WINDOW / (1.0 / earlier.count() + 1.0 / level.count());
            sums = closed.plus(level.cores() - earlier.cores(), level.watts() - earlier.watts(), weight);
        }
    }

    /** Returns the load that a value shows which was measured just after a step: the old load, the new one, or one between. */
    private double loadThatExplains(double watts) {
        Level earlier = before;
        if (earlier == null) {
            return load;
        }
        double perCore = wattsPerCore().orElse(0);
        double change = watts - earlier.watts();
        double shown = perCore > 0
                ? earlier.cores() + change / perCore
                : Math.abs(change) <= 2 * noise() ? earlier.cores() : load;
        return Math.max(measuredLoads.low(), Math.min(measuredLoads.high(), shown));
    }

    private Level withValue(double watts, Instant at) {
        Level old = present == null ? new Level(load, watts, 0, at) : present;
        if (old.count() > 0) {
            differences.add(Math.abs(watts - lastWatts));
            if (differences.size() > WINDOW) {
                differences.remove();
            }
        }
        int count = Math.min(WINDOW, old.count() + 1);
        lastWatts = watts;
        present = new Level(
                old.cores() + (load - old.cores()) / count, old.watts() + (watts - old.watts()) / count, count, at);
        return present;
    }

    /** Returns the load at the time of the meter's latest value. */
    public double measuredLoad() {
        return measuredLoad;
    }

    /** Returns the loads that the meter's latest value may show, since a meter lags. A slow meter's value is believed after a while. */
    public ValueTrend.Range possibleLoads(Instant now) {
        return now.isBefore(measuredAt.plus(LAG.multipliedBy(2))) ? measuredLoads : ValueTrend.Range.of(measuredLoad);
    }

    /** Returns the watts that a core adds; empty = the meter has not been seen at two loads. */
    public OptionalDouble wattsPerCore() {
        return sums.squares() > 0
                ? OptionalDouble.of(Math.max(0, sums.products() / sums.squares()))
                : OptionalDouble.empty();
    }

    /** Returns the range in which the true watts per core probably lie, given the meter's noise. */
    public ValueTrend.Range likelyWattsPerCore() {
        double value = wattsPerCore().orElseThrow();
        double error = NOISE_TO_ERROR * noise() / Math.sqrt(sums.squares());
        return new ValueTrend.Range(Math.max(0, value - error), value + error);
    }

    /** Returns the mean difference between successive values at one load. The largest is left out, since it may be a real change. */
    private double noise() {
        Stream<Double> unseen = Collections.nCopies(WINDOW - differences.size(), ASSUMED_NOISE * lastWatts).stream();
        double mean = Stream.concat(differences.stream(), unseen)
                .mapToDouble(Double::doubleValue)
                .sorted()
                .limit(WINDOW - 1)
                .average()
                .orElseThrow();
        return Math.max(mean, LEAST_NOISE * lastWatts);
    }
}
