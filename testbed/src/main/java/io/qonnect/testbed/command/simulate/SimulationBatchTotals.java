package io.qonnect.testbed.command.simulate;

import io.qonnect.testbed.simulation.SimulationOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Totals over a series of simulation runs, one per seed. */
final class SimulationBatchTotals {
    /**
     * How often the runs reached one rare code path.
     *
     * @param times number of times in all runs together
     * @param seeds number of runs in which the path was taken
     */
    record PathCoverage(long times, long seeds) {
        private PathCoverage plus(long more) {
            return new PathCoverage(times + more, seeds + 1);
        }
    }

    private final Map<String, PathCoverage> reached = new TreeMap<>();
    private long runs;
    private long violations;
    private long defects;
    private long events;
    private Duration simulated = Duration.ZERO;
    private Duration slowest = Duration.ZERO;
    private long slowestSeed = -1;

    void add(SimulationOutcome outcome) {
        runs++;
        violations += outcome.violation() == null ? 0 : 1;
        defects += outcome.defect() == null ? 0 : 1;
        events += outcome.events();
        simulated = simulated.plus(outcome.simulated());
        outcome.counts()
                .forEach((path, times) ->
                        reached.merge(path, new PathCoverage(times, 1), (old, one) -> old.plus(one.times())));
        @Nullable Duration converged = outcome.converged();
        if (converged != null && converged.compareTo(slowest) > 0) {
            slowest = converged;
            slowestSeed = outcome.options().seed();
        }
    }

    long runs() {
        return runs;
    }

    long violations() {
        return violations;
    }

    long defects() {
        return defects;
    }

    long events() {
        return events;
    }

    double simulatedHours() {
        return simulated.toMillis() / 3.6e6;
    }

    /**
     * Returns the longest simulated time that a run needed to place all components after its last application change.
     */
    Duration slowest() {
        return slowest;
    }

    /** Returns the seed that took longest to converge; -1 if none converged. */
    long slowestSeed() {
        return slowestSeed;
    }

    PathCoverage reached(String path) {
        return reached.getOrDefault(path, new PathCoverage(0, 0));
    }

    /** Returns the given code paths that no run took. */
    List<String> unreached(List<String> paths) {
        return paths.stream().filter(p -> !reached.containsKey(p)).toList();
    }
}
