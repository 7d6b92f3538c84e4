package io.qonnect.admission.series;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Detects whether the rows of a zone come in steps, and how long the step is at each row. The step may change within a series, as from hours to quarter hours, so a distance is judged by the steps around it.
 */
final class StepDetector {
    /** How many equal distances in a row make a step. At the start and the end of a series, one less is enough. A distance that two thirds of the rows have is a step anywhere. */
    private static final int RUN = 3;

    private final long[] distances;

    /** For each distance, the step in seconds that holds there; 0 = the series has no step. */
    private final long[] steps;

    private final Set<Duration> found = new TreeSet<>();
    private final boolean regular;

    /** Examines times that are in order and different. */
    StepDetector(List<Instant> times) {
        distances = IntStream.range(1, times.size())
                .mapToLong(i -> Duration.between(times.get(i - 1), times.get(i)).toSeconds())
                .toArray();
        steps = new long[distances.length];
        Map<Long, Long> counts = Arrays.stream(distances)
                .boxed()
                .collect(Collectors.groupingBy(distance -> distance, Collectors.counting()));
        for (int from = 0, to = 0; from < distances.length; from = to) {
            while (to < distances.length && distances[to] == distances[from]) {
                to++;
            }
            boolean atEdge = from == 0 || to == distances.length;
            if (to - from >= (atEdge ? RUN - 1 : RUN)
                    || 3 * counts.getOrDefault(distances[from], 0L) >= 2L * distances.length) {
                Arrays.fill(steps, from, to, distances[from]);
                found.add(Duration.ofSeconds(distances[from]));
            }
        }
        regular = 2 * Arrays.stream(steps).filter(step -> step > 0).count() >= distances.length;
        fillBetweenSteps();
    }

    /** Gives each odd distance the longer of the steps before and after it. */
    private void fillBetweenSteps() {
        for (int from = 0; from < steps.length; from++) {
            int to = from;
            while (to < steps.length && steps[to] == 0) {
                to++;
            }
            Arrays.fill(steps, from, to, Math.max(from > 0 ? steps[from - 1] : 0, to < steps.length ? steps[to] : 0));
            from = to;
        }
    }

    /** Whether most rows come in steps. Otherwise each row is a change, and its value holds until the next one. */
    boolean isRegular() {
        return regular;
    }

    /** Returns the lengths of the steps. */
    Set<Duration> steps() {
        return regular ? found : Set.of();
    }

    /**
     * Returns how long the value of a row holds: until the next row, but only for one step if rows are missing there. The last row holds as long as the row before it, and a single row for an hour.
     *
     * @param hold whether missing rows are taken to repeat the value
     */
    Duration lengthOf(int row, boolean hold) {
        if (distances.length == 0) {
            return Duration.ofHours(1);
        }
        int i = Math.min(row, distances.length - 1);
        // half a step of tolerance is for days of 25 hours and for clocks that jitter
        boolean missing = regular && !hold && 2 * distances[i] >= 3 * steps[i];
        return Duration.ofSeconds(missing ? steps[i] : distances[i]);
    }
}
