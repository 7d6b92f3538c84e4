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
     * One scheduled fault, which kills or pauses a process or a cluster.
     *
     * @param afterMillis start, in ms from the beginning of the soak test
     * @param kind what to kill or pause
     * @param pause true = paused with SIGSTOP, false = killed with SIGKILL
     * @param which selects the cluster, agent or Streams instance: its index, modulo their number
     * @param downMillis time until the restart or resumption, in ms
     */
    record Step(long afterMillis, FaultKind kind, boolean pause, int which, long downMillis) {}

    private FaultScriptGenerator() {}

    /**
     * Returns a random schedule of faults, which is always the same for the same arguments.
     *
     * @param length duration of the schedule
     * @param every mean time between two faults; each gap is 0.5 to 1.5 times as long
     */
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
