package io.qonnect.planner.lead;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.copies.draft.CopyHistory;
import io.qonnect.planner.copies.failure.MissingKindFailureHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The newest reports of one cluster's agent. */
final class ClusterReports {
    /**
     * Number of heartbeats after a silence that prove that all of the agent's buffered reports have been read. The
     * agent sends a heartbeat only after the previous heartbeat is in the log. The first heartbeat may date from before
     * the silence, and buffered reports may follow both the first and the second heartbeat.
     */
    private static final int BUFFERED_HEARTBEATS = 3;

    /**
     * How long the heartbeats' list of missing kinds is ignored after a copy failed because of a missing kind. A
     * heartbeat created before the failure does not list that kind yet, and would cause the copy to be retried again
     * and again.
     */
    private static final long IGNORE_KINDS_NANOS = 30_000_000_000L;

    private String incarnation = "";
    private long sequence;
    final Map<ComponentKey, Entry> components = new HashMap<>();
    final ClusterApiCapabilities served = new ClusterApiCapabilities();
    private int busy;

    /** Number of heartbeats with a reachable API server since the agent started or the cluster was Lost. */
    private int heartbeatCount;

    /** Kinds that were requested and that the cluster does not serve; null = unknown. */
    private @Nullable List<String> missingKinds;

    /** Monotonic time until which the missing kinds in heartbeats are ignored; null = they are not ignored. */
    private @Nullable Long kindsFrom;

    /**
     * Whether reports from before the cluster was Lost may still be unread. Such reports do not describe the current
     * state.
     */
    private boolean unread;

    /** Monotonic time up to which the reports must be read before {@code unread} can be cleared. */
    private long unreadTo;

    /**
     * A report of a copy.
     *
     * @param unsure whether the cluster has been Lost, or may have been, since the report
     * @param history history of the copy under the decision stamp of this report
     */
    record Entry(ComponentReport report, String incarnation, boolean unsure, CopyHistory history) {
        /**
         * Whether the cluster is busy starting or stopping the copy. A copy that waits for an image, a build or a node
         * does not count, because such a copy delays no other copies.
         */
        boolean isBusy() {
            return report.condition() == CopyCondition.Progressing && !report.deadlinePaused();
        }
    }

    /** Records the sequence number of a report. Returns whether the report is new. */
    boolean read(Report report) {
        if (report.incarnation().equals(incarnation) && report.sequence() <= sequence) {
            return false;
        }
        if (!report.incarnation().equals(incarnation)) {
            heartbeatCount = 0;
        }
        incarnation = report.incarnation();
        sequence = report.sequence();
        return true;
    }

    String incarnation() {
        return incarnation;
    }

    long sequence() {
        return sequence;
    }

    /** Counts a heartbeat. Returns whether reports from before a silence have just become reliable again. */
    boolean countHeartbeat(Heartbeat heartbeat) {
        return heartbeat.apiServerReachable() && !unread && ++heartbeatCount == BUFFERED_HEARTBEATS;
    }

    /** Updates the missing kinds. Returns whether they changed. */
    boolean updateMissingKinds(Heartbeat heartbeat, long nanos) {
        if (kindsFrom != null && nanos < kindsFrom) {
            return false;
        }
        kindsFrom = null;
        boolean changed = !Objects.equals(missingKinds, heartbeat.missingKinds());
        missingKinds = heartbeat.missingKinds();
        return changed;
    }

    @Nullable
    List<String> missingKinds() {
        return missingKinds;
    }

    /** Marks all reports as unreliable because the cluster became Lost. */
    void lost() {
        heartbeatCount = 0;
        components.replaceAll((key, entry) -> new Entry(entry.report(), entry.incarnation(), true, entry.history()));
    }

    /**
     * Marks all reports as unreliable because another leader declared the cluster Lost. This replica may lag behind
     * that leader, so the next reports may also date from before the loss. Reports therefore stay unreliable at least
     * until the topic has been read up to the time {@code nanos}.
     */
    void lostElsewhere(long nanos) {
        lost();
        unread = true;
        unreadTo = nanos;
    }

    /**
     * Records that the reports have been read up to the given time. Returns whether all reports from before the loss
     * have been read.
     */
    boolean readTo(long nanos) {
        unread &= nanos < unreadTo;
        return !unread;
    }

    /** Whether the report of a copy describes its present state. */
    boolean isCurrent(Entry entry) {
        return !entry.unsure() || (entry.incarnation().equals(incarnation) && heartbeatCount >= BUFFERED_HEARTBEATS);
    }

    /** Returns how many copies the cluster is starting or stopping. */
    int busy() {
        return busy;
    }

    /**
     * Stores the newest report of a copy.
     *
     * @param old whether the report existed before this process started
     */
    void put(ComponentReport report, boolean old, long nanos) {
        Entry before = components.get(report.component());
        remove(report.component());
        CopyHistory history = before != null && before.report().stamp().equals(report.stamp())
                ? before.history().with(report, nanos, busy)
                : CopyHistory.fromFirstReport(report, nanos, busy);
        Entry entry = new Entry(report, incarnation, old || unread, history);
        components.put(report.component(), entry);
        busy += entry.isBusy() ? 1 : 0;
        if (MissingKindFailureHandler.REASON.equals(report.reason())) {
            missingKinds = null;
            kindsFrom = nanos + IGNORE_KINDS_NANOS;
        }
    }

    void remove(ComponentKey component) {
        Entry before = components.remove(component);
        busy -= before != null && before.isBusy() ? 1 : 0;
    }
}
