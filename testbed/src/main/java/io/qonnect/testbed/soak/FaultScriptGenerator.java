package io.qonnect.testbed.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Computes the schedule of faults from the seed. */
final class FaultScriptGenerator {
    /** Earliest time of a fault, so that the federation does some work first. */
    private static final long FIRST_MILLIS = 2_000;

    private static final long MAX_MILLIS = 8_000;

    /**
     * One fault.
     *
     * @param afterMillis start, in ms from the beginning of the soak
     * @param kind kind of the part
     * @param pause true = paused with SIGSTOP, false = killed with SIGKILL
     * @param which index among the parts of that kind, modulo their number
     * @param downMillis duration in ms
     */
    record Step(long afterMillis, FaultKind kind, boolean pause, int which, long downMillis) {}

    private FaultScriptGenerator() {}

    /** Returns the faults of a seed. The time between two faults varies from half to one and a half times the mean. */
    static List<Step> of(long seed, Duration length, Duration every, Set<FaultKind> kinds) {
        List<Step> steps = new ArrayList<>();
        if (kinds.isEmpty()) {
            return steps;
        }
        SplittableRandom random = new SplittableRandom(seed);
        List<FaultKind> all = List.copyOf(new TreeSet<>(kinds));
        long mean = every.toMillis();
        long at = FIRST_MILLIS;
        while (at < length.toMillis()) {
            FaultKind kind = all.get(random.nextInt(all.size()));
            boolean pause = kind != FaultKind.publisher && random.nextInt(3) == 0;
            steps.add(
                    new Step(at, kind, pause, random.nextInt(1_000), (pause ? 500 : 0) + random.nextLong(MAX_MILLIS)));
            at += mean / 2 + random.nextLong(mean + 1);
        }
        return steps;
    }
}
