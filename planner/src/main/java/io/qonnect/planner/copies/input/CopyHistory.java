package io.qonnect.planner.copies.input;

import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.StartObstacle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * History of a copy for its latest command, derived from the reports read so far. Times are monotonic nanoseconds of
 * this process.
 *
 * @param since when the first report on the latest command was read, or the first report after the copy stopped being
 *     Available; start timeouts count from this time
 * @param behind number of copies that the cluster was starting or stopping at the time {@code since}, and that may have
 *     delayed this copy
 * @param breaks how often the copy stopped being Available
 * @param availableSince start of the present uninterrupted Available time; null = the copy is not Available
 * @param paused total time for which the start deadline was paused (during an image pull, for example), without the
 *     present pause
 * @param pausedSince start of the present pause of the start deadline; null = the deadline runs
 * @param unschedulableSince since when a pod has found no node; null = no pod waits in that way
 * @param obstructed whether the last report names a {@link StartObstacle}
 * @param clearedAt when the last such obstacle ended; null = none has, or the copy has broken since
 */
public record CopyHistory(
        long since,
        int behind,
        int breaks,
        @Nullable Long availableSince,
        long paused,
        @Nullable Long pausedSince,
        @Nullable Long unschedulableSince,
        boolean obstructed,
        @Nullable Long clearedAt) {
    private static final int MAX_BREAKS = 3;

    /** Starts the history with the first report on a new command. */
    public static CopyHistory fromFirstReport(ComponentReport report, long nanos, int behind) {
        return new CopyHistory(
                nanos,
                behind,
                0,
                isAvailable(report) ? nanos : null,
                0,
                isPaused(report) ? nanos : null,
                isUnschedulable(report) ? nanos : null,
                isObstructed(report),
                null);
    }

    /**
     * Returns the history after another report on the same command. If the copy has stopped being Available, the
     * interruption is counted and the start deadline begins again.
     *
     * @param behindNow number of copies that the cluster is starting or stopping now
     */
    public CopyHistory with(ComponentReport report, long nanos, int behindNow) {
        if (availableSince != null && !isAvailable(report)) {
            return new CopyHistory(
                    nanos,
                    behindNow,
                    breaks + 1,
                    null,
                    0,
                    isPaused(report) ? nanos : null,
                    isUnschedulable(report) ? nanos : null,
                    isObstructed(report),
                    null);
        }
        Long available = !isAvailable(report) ? null : availableSince == null ? Long.valueOf(nanos) : availableSince;
        Long pauses = !isPaused(report) ? null : pausedSince == null ? Long.valueOf(nanos) : pausedSince;
        long over = pausedSince != null && pauses == null ? nanos - pausedSince : 0;
        return new CopyHistory(
                since,
                behind,
                breaks,
                available,
                paused + over,
                pauses,
                isUnschedulable(report) ? Objects.requireNonNullElse(unschedulableSince, nanos) : null,
                isObstructed(report),
                obstructed && !isObstructed(report) ? Long.valueOf(nanos) : clearedAt);
    }

    /** Whether the copy has stopped being Available so often that its command counts as failed. */
    public boolean isFlapping() {
        return breaks >= MAX_BREAKS;
    }

    private static boolean isAvailable(ComponentReport report) {
        return report.condition() == CopyCondition.Available;
    }

    private static boolean isPaused(ComponentReport report) {
        return report.deadlinePaused() && !isAvailable(report);
    }

    /** The scheduler also calls a pod unschedulable while its volume is being provisioned, which says nothing about room. */
    private static boolean isUnschedulable(ComponentReport report) {
        return ComponentReport.UNSCHEDULABLE.equals(report.reason())
                && !isAvailable(report)
                && !String.valueOf(report.message()).contains("unbound immediate PersistentVolumeClaims");
    }

    private static boolean isObstructed(ComponentReport report) {
        return !isAvailable(report)
                && StartObstacle.of(report.reason(), report.message()).isPresent();
    }
}
