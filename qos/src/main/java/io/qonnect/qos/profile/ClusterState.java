package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.report.DepartedNodeDetector;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What {@link AssessCore} knows about one cluster: its registration, nodes, last heartbeat and last published
 * {@link ClusterProfile}. Times are {@link System#nanoTime} values of this process.
 */
public final class ClusterState {
    /** A node report with its time of arrival. */
    private record ReceivedNodeReport(Report report, NodeReport node, long at) {}

    private final String name;
    private final Map<String, ReceivedNodeReport> nodes = new TreeMap<>();
    private final DepartedNodeDetector departed = new DepartedNodeDetector();
    private final RetainedNodeValues<Fact> lastFacts = new RetainedNodeValues<>();
    private final RetainedNodeValues<String> lastLabels = new RetainedNodeValues<>();
    private final NodePoolMemory poolMemory = new NodePoolMemory();
    private @Nullable ClusterRegistration registration;

    /** Whether the cluster has left: it was registered while this process ran, and has been unregistered since. */
    private boolean left;

    private @Nullable Report heartbeatReport;
    private long lastHeartbeatAt;
    private boolean silent;

    /** Why the cluster was not ready before a restart; null = it was ready, or has sent a heartbeat since. */
    private @Nullable String restoredReason;

    /**
     * Time since which the cluster has been unregistered and has sent no heartbeats; null = it is registered or sends
     * heartbeats.
     */
    private @Nullable Long goneSince;

    private boolean stale;

    /** Time since which an autoscaled cluster has had no nodes; null = it has nodes, or is not autoscaled. */
    private @Nullable Long emptySince;

    private String incarnation = "";
    private long sequence;
    private @Nullable ClusterProfile lastPublished;
    private Map<String, String> publishedNodeLabels = Map.of();

    /** Whether nodes or metric values may have changed since the cluster's {@link ClusterProfile} was last built. */
    private boolean needsAssessment;

    /**
     * When the cluster's free capacity rose above the amount in {@link #lastPublished}; null = it is not above that
     * amount. Used to publish a small increase only after it has persisted.
     */
    private @Nullable Long moreFreeSince;

    public ClusterState(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public @Nullable ClusterRegistration registration() {
        return registration;
    }

    public void register(@Nullable ClusterRegistration now) {
        left = now == null && (left || registration != null);
        registration = now;
    }

    /** Records which run of the agent (its incarnation) sent a report, and the report's sequence number. */
    public void updateSequence(Report report) {
        if (!report.incarnation().equals(incarnation)) {
            incarnation = report.incarnation();
            sequence = report.sequence();
        } else {
            sequence = Math.max(sequence, report.sequence());
        }
    }

    String incarnation() {
        return incarnation;
    }

    long sequence() {
        return sequence;
    }

    /**
     * Records a heartbeat, and returns whether the cluster's {@link ClusterProfile} must be rebuilt. This is the case
     * for the first heartbeat, after a heartbeat timeout, after a restart of the agent, and when the API server has
     * become reachable or unreachable.
     */
    public boolean recordHeartbeat(Report report, Heartbeat heartbeat, long now) {
        Report before = heartbeatReport;
        Heartbeat last = before == null ? null : before.heartbeat();
        heartbeatReport = report;
        lastHeartbeatAt = now;
        boolean hasChanged = before == null
                || last == null
                || silent
                || last.intervalMillis() != heartbeat.intervalMillis()
                || last.apiServerReachable() != heartbeat.apiServerReachable()
                || !before.incarnation().equals(report.incarnation());
        silent = false;
        restoredReason = null;
        return hasChanged;
    }

    /**
     * Restores the state of a cluster that was not ready before the restart. The cluster remains not ready, with the
     * stored reason, until its next heartbeat.
     */
    public void restoreNotReady(@Nullable String reason, long lastHeartbeatNanos) {
        restoredReason = reason;
        lastHeartbeatAt = lastHeartbeatNanos;
        silent = true;
    }

    /**
     * Whether a node report is a duplicate: a report at least as new, from the same run of the agent, was already
     * handled.
     */
    public boolean isOldNodeReport(Report report, NodeReport node) {
        ReceivedNodeReport existing = nodes.get(node.name());
        return existing != null
                && existing.report.incarnation().equals(report.incarnation())
                && existing.report.sequence() >= report.sequence();
    }

    public boolean isOldHeartbeat(Report report) {
        Report existing = heartbeatReport;
        return existing != null
                && existing.incarnation().equals(report.incarnation())
                && existing.sequence() >= report.sequence();
    }

    public void node(Report report, NodeReport node, long now) {
        if (node.present()) {
            nodes.put(node.name(), new ReceivedNodeReport(report, node, now));
        } else {
            nodes.remove(node.name());
        }
    }

    /**
     * Drops the nodes that were deleted while the cluster's agent was down, and returns their names. A restarted agent
     * reports all existing nodes, so a node that only its previous run reported no longer exists.
     */
    public List<String> dropDeparted(Report heartbeat) {
        List<String> gone = departed.onHeartbeat(
                heartbeat.incarnation(), nodes, node -> node.report().incarnation());
        nodes.keySet().removeAll(gone);
        return gone;
    }

    public int nodeCount() {
        return nodes.size();
    }

    public boolean hasNode(String node) {
        return nodes.containsKey(node);
    }

    public boolean removeNode(String node) {
        return nodes.remove(node) != null;
    }

    public List<NodeReport> nodes() {
        return nodes.values().stream().map(ReceivedNodeReport::node).toList();
    }

    /** Whether the cluster has sent a heartbeat, and has not been marked as timed out since. */
    public boolean isLive() {
        return heartbeatReport != null && !silent;
    }

    /** Whether the last heartbeat is older than the limit, to which a quiet cluster adds its own timeout. */
    public boolean isOverdue(long now, Duration limit) {
        Heartbeat last = heartbeat();
        return hasElapsed(
                lastHeartbeatAt,
                now,
                last == null ? limit : limit.plus(last.quietInterval().multipliedBy(Heartbeat.INTERVALS_UNTIL_LOST)));
    }

    /** Whether the last heartbeat is older than the limit, or will be after two more missing heartbeats. */
    public boolean isNearlyOverdue(long now, Duration limit) {
        Heartbeat last = heartbeat();
        // cap the interval that the agent reports, so that a wrong value cannot make a live cluster seem overdue
        long interval = last == null ? 0 : Math.max(0, Math.min(last.intervalMillis(), limit.toMillis() / 4));
        return hasElapsed(lastHeartbeatAt, now, limit.minusMillis(2 * interval));
    }

    /**
     * Whether the state of this cluster can be deleted. An unregistered cluster qualifies once it has sent no
     * heartbeats for longer than {@code limit}. It qualifies at once if it was removed before its agent reported
     * anything. Must be called periodically, because the call also starts the timer for {@code limit}.
     */
    public boolean isGone(long now, Duration limit) {
        Long since = goneSince;
        if (registration != null || isLive()) {
            goneSince = null;
            return false;
        }
        if (left && heartbeatReport == null && nodes.isEmpty()) {
            return true;
        }
        if (since == null) {
            goneSince = now;
            return false;
        }
        return hasElapsed(since, now, limit);
    }

    /** Restarts the heartbeat timeout. */
    public void restartTimeout(long now) {
        lastHeartbeatAt = now;
    }

    public void markSilent() {
        silent = true;
    }

    /**
     * Checks whether the measured values are stale. Returns whether the result differs from that of the previous check.
     */
    public boolean updateStaleness(long now, Duration limit) {
        boolean was = stale;
        stale = nodes.values().stream().anyMatch(n -> hasMeasured(n.node) && hasElapsed(n.at, now, limit))
                || hasElapsed(emptySince(now), now, limit);
        return stale != was;
    }

    private long emptySince(long now) {
        boolean isEmpty = nodes.isEmpty() && registration != null && registration.addsNodes();
        Long since = emptySince;
        emptySince = !isEmpty ? null : since == null ? Long.valueOf(now) : since;
        return emptySince == null ? now : emptySince;
    }

    private static boolean hasMeasured(NodeReport node) {
        return node.readings().values().stream().anyMatch(r -> "measured".equals(r.source()));
    }

    private static boolean hasElapsed(long at, long now, Duration limit) {
        return now - at > limit.toNanos();
    }

    boolean measuredAreStale() {
        return stale;
    }

    @Nullable
    String restoredReason() {
        return restoredReason;
    }

    public boolean isRevoked() {
        return registration != null && registration.revoked();
    }

    boolean isSilent() {
        return silent;
    }

    NodePoolMemory poolMemory() {
        return poolMemory;
    }

    RetainedNodeValues<Fact> lastFacts() {
        return lastFacts;
    }

    RetainedNodeValues<String> lastLabels() {
        return lastLabels;
    }

    public @Nullable Heartbeat heartbeat() {
        Report report = heartbeatReport;
        return report == null ? null : report.heartbeat();
    }

    public @Nullable ClusterProfile lastPublished() {
        return lastPublished;
    }

    /** Labels of {@link #lastPublished()} that came from nodes, not from the registration. */
    Map<String, String> publishedNodeLabels() {
        return publishedNodeLabels;
    }

    public void markPublished(ClusterProfile profile) {
        lastPublished = profile;
        publishedNodeLabels = new TreeMap<>(profile.labels());
        if (registration != null) {
            publishedNodeLabels.keySet().removeAll(registration.labels().keySet());
        }
        moreFreeSince = null;
    }

    /** Records whether more capacity is free than the last published cluster profile shows. */
    public void trackFreeCapacity(boolean more, long now) {
        Long since = moreFreeSince;
        moreFreeSince = more ? Long.valueOf(since == null ? now : since) : null;
    }

    /**
     * Whether the cluster has had more free capacity than its published profile shows for at least
     * {@link ProfileChangeFilter#SMALL_INCREASE_DELAY}. After that delay, even a small increase is published.
     */
    public boolean hasLastingFreeCapacity(long now) {
        Long since = moreFreeSince;
        return since != null && hasElapsed(since, now, ProfileChangeFilter.SMALL_INCREASE_DELAY);
    }

    /** Makes the next {@link AssessCore#tick} rebuild the cluster's {@link ClusterProfile}. */
    public void assessLater() {
        needsAssessment = true;
    }

    public void markAssessed() {
        needsAssessment = false;
    }

    /**
     * Whether the cluster's {@link ClusterProfile} must be rebuilt now. This is the case after {@link #assessLater},
     * when a small increase of free capacity has persisted long enough to be published, and when one of the
     * {@link RetainedNodeValues} has expired.
     */
    public boolean isDue(long now) {
        return needsAssessment
                || hasLastingFreeCapacity(now)
                || lastFacts.hasExpiredValues(now)
                || lastLabels.hasExpiredValues(now);
    }
}
