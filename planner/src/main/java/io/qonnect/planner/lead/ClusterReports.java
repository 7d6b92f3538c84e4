package io.qonnect.planner.lead;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.MissingKindMessage;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.copies.input.CopyHistory;
import io.qonnect.planner.copies.input.RecentReports;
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
     * How long to ignore the missing Kubernetes kinds listed in heartbeats after a component failed for lack of a kind.
     * A heartbeat sent before the failure does not list that kind yet. The kind would seem to be installed, and the
     * component would be retried again and again.
     */
    private static final long IGNORE_KINDS_NANOS = 30_000_000_000L;

    private String incarnation = "";
    private long sequence;
    final Map<ComponentKey, Entry> components = new HashMap<>();
    final ClusterApiCapabilities served = new ClusterApiCapabilities();
    private int busy;

    /** Number of heartbeats with a reachable API server since the agent started or the cluster was Lost. */
    private int heartbeatCount;

    /** Kubernetes kinds that components need and that the cluster's API server does not serve; null = unknown. */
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
     * The agent's last report on one component.
     *
     * @param incarnation id of the agent process that sent the report
     * @param unsure whether the report may be stale, because the cluster was or may have been Lost since
     * @param history summary of all reports on the same command
     * @param recent what the reports on all commands showed lately
     */
    record Entry(
            ComponentReport report, String incarnation, boolean unsure, CopyHistory history, RecentReports recent) {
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

    /**
     * Counts a heartbeat. Returns true for the one heartbeat which proves that the agent's buffered reports have all
     * arrived, so that the stored reports are up to date; see {@link #BUFFERED_HEARTBEATS}.
     */
    boolean countHeartbeat(Heartbeat heartbeat) {
        return heartbeat.apiServerReachable() && !unread && ++heartbeatCount == BUFFERED_HEARTBEATS;
    }

    /** Stores the Kubernetes kinds that a heartbeat lists as not installed. Returns whether the list changed. */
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
    void markLost() {
        heartbeatCount = 0;
        components.replaceAll(
                (key, entry) -> new Entry(entry.report(), entry.incarnation(), true, entry.history(), entry.recent()));
    }

    /**
     * Marks all reports as unreliable because another leader declared the cluster Lost. This replica may lag behind
     * that leader, so the next reports may also date from before the loss. Reports therefore stay unreliable at least
     * until the topic has been read up to the time {@code nanos}.
     */
    void markLostElsewhere(long nanos) {
        markLost();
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

    /**
     * Whether the agent repeats its last report on a copy only because objects or pods have changed. Those are for people,
     * so such a report causes no planning, and stored reports leave them out.
     */
    boolean changesOnlyDetails(ComponentReport report) {
        Entry last = components.get(report.component());
        return report.details() != null
                && last != null
                && last.incarnation().equals(incarnation)
                && last.report().equals(report.withDetails(null));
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
        // the age of an old report is unknown, so what came before it does not count as recent
        RecentReports recent = before == null || old ? RecentReports.NONE : before.recent();
        Entry entry = new Entry(report, incarnation, old || unread, history, recent.with(report, nanos));
        components.put(report.component(), entry);
        busy += entry.isBusy() ? 1 : 0;
        if (MissingKindMessage.REASON.equals(report.reason())) {
            missingKinds = null;
            kindsFrom = nanos + IGNORE_KINDS_NANOS;
        }
    }

    void remove(ComponentKey component) {
        Entry before = components.remove(component);
        busy -= before != null && before.isBusy() ? 1 : 0;
    }
}
