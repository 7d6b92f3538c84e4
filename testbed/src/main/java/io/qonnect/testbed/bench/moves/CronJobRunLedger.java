package io.qonnect.testbed.bench.moves;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * Evaluates the ledger in which each run of a once-a-minute CronJob logs its start and its end. Kubernetes names each
 * Job after its scheduled time, in minutes since 1970, so a run has the same name in every cluster.
 */
final class CronJobRunLedger {
    private final Map<Long, Set<String>> startedRuns = new TreeMap<>();
    private final Map<Long, Set<String>> ended = new TreeMap<>();
    private final long first;
    private final long last;

    /**
     * Parses the ledger.
     *
     * @param ledgerText lines such as {@code begun,bill-29971451,POD}; a pod may repeat a line
     * @param first the first minute that counts
     * @param last the last minute that counts
     */
    CronJobRunLedger(String ledgerText, long first, long last) {
        this.first = first;
        this.last = last;
        ledgerText.lines().map(line -> line.split(",", -1)).forEach(fields -> {
            long minute = Long.parseLong(fields[1].substring(fields[1].lastIndexOf('-') + 1));
            (fields[0].equals("begun") ? startedRuns : ended)
                    .computeIfAbsent(minute, any -> new HashSet<>())
                    .add(fields[2]);
        });
    }

    long scheduledCount() {
        return last - first + 1;
    }

    /** Returns the scheduled minutes whose CronJob run was started by more than one pod. */
    List<Long> doubled() {
        return minutes(minute -> startedRuns.getOrDefault(minute, Set.of()).size() > 1);
    }

    /** Returns the scheduled minutes whose CronJob run never started. */
    List<Long> skipped() {
        return minutes(minute -> !startedRuns.containsKey(minute));
    }

    /** Returns the scheduled minutes whose CronJob run logged its start but not its end. */
    List<Long> interrupted() {
        return minutes(minute ->
                !ended.getOrDefault(minute, Set.of()).containsAll(startedRuns.getOrDefault(minute, Set.of())));
    }

    private List<Long> minutes(LongPredicate filter) {
        return LongStream.rangeClosed(first, last).filter(filter).boxed().toList();
    }
}
