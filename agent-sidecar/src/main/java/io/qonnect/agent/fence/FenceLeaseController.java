package io.qonnect.agent.fence;

import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the agent whether exclusive components (allowed in only one cluster at a time) may be changed, when to
 * read the watchdog's Lease, and when to renew the agent's own Lease. Times are monotonic, in nanoseconds. Not thread
 * safe.
 */
public final class FenceLeaseController {
    /**
     * Number of heartbeat intervals without an acknowledgement from Kafka after which the agent stops changing
     * workloads that must never run in two clusters. Together they last less than half of the watchdog's timeout.
     */
    private static final int MAX_LOST_HEARTBEATS = 14;

    /**
     * Number of heartbeats between two reads of a running watchdog's Lease. While no watchdog runs, the agent reads the
     * Lease as often as every heartbeat, since a new watchdog has to be reported quickly.
     */
    private static final int LOOKUP_HEARTBEATS = 4;

    /**
     * Number of times that the agent renews its Lease within the watchdog's timeout: every 2 s for a timeout of 40 s.
     */
    private static final int RENEWALS_PER_FENCE = 20;

    /**
     * Number of consecutive renewals of the agent's Lease after which the watchdog has certainly noticed the agent.
     * From then on the watchdog will not stop a workload that the agent starts.
     */
    private static final int RENEWALS_UNTIL_NOTICED = 3;

    private final long heartbeat;
    private final HeartbeatAckTracker acks;
    private final LeaseRenewalTimer renewal;
    private final WatchdogLivenessTracker watchdog = new WatchdogLivenessTracker();
    private long polledAt;
    private boolean polled;

    /** Number of Lease renewals written since the last gap in the acknowledged heartbeats. */
    private int renewals;

    /**
     * Creates the controller.
     *
     * @param incarnation random id of this agent's process
     * @param heartbeat interval of the agent's heartbeats
     */
    public FenceLeaseController(String incarnation, Duration heartbeat, long now) {
        this.heartbeat = heartbeat.toNanos();
        acks = new HeartbeatAckTracker(incarnation, MAX_LOST_HEARTBEATS * this.heartbeat);
        renewal = new LeaseRenewalTimer(incarnation);
        polledAt = now - LOOKUP_HEARTBEATS * this.heartbeat;
    }

    /** Records an acknowledged heartbeat; see {@link HeartbeatAckTracker#acknowledged}. */
    public void acknowledged(long sequence, long sentAt, long now) {
        renewals = acks.hasRecentAck(now) ? renewals : 0;
        acks.acknowledged(sequence, sentAt, now);
    }

    /**
     * Returns whether the agent may change workloads that must never run in two clusters. This requires that Kafka
     * acknowledges the agent's heartbeats, and that the watchdog, if there is one, has noticed that the agent is alive.
     */
    public boolean hasRecentAck(long now) {
        boolean noticed = watchdog.knownFenceMillis() == 0 || renewals >= RENEWALS_UNTIL_NOTICED;
        return noticed && acks.hasRecentAck(now);
    }

    /**
     * Returns whether a command may start a workload that must never run in two clusters. The command must have been
     * issued after the last gap in this agent's heartbeats, see {@link HeartbeatAckTracker}.
     *
     * @param position the last report of this cluster that the command's sender had read
     */
    public boolean isCommandFresh(@Nullable ReportPosition position, long now) {
        return hasRecentAck(now) && acks.isCommandFresh(position, now);
    }

    /**
     * Returns whether the agent knows yet if the cluster has a watchdog. A watchdog whose Lease was found counts as
     * running only after that Lease has changed once.
     */
    public boolean knowsWatchdog(long now) {
        return polled && (watchdog.knownFenceMillis() == 0 || watchdog.fenceMillis(now) != null);
    }

    /**
     * Returns the milliseconds without a heartbeat after which the watchdog stops the workloads that must never run in
     * two clusters; null = no watchdog is running.
     */
    public @Nullable Long fenceMillis(long now) {
        return watchdog.fenceMillis(now);
    }

    /** Returns whether to read the watchdog's Lease now. If so, the next read is scheduled from now. */
    public boolean tryStartWatchdogPoll(long now) {
        long pollInterval = watchdog.fenceMillis(now) == null ? heartbeat : LOOKUP_HEARTBEATS * heartbeat;
        if (now - polledAt < pollInterval) {
            return false;
        }
        polledAt = now;
        return true;
    }

    /** Records a read of the watchdog's Lease; see {@link WatchdogLivenessTracker#read}. */
    public void recordWatchdogLease(@Nullable String version, long fenceMillis, long now) {
        polled = true;
        watchdog.read(version, fenceMillis, now);
    }

    /**
     * Returns the next renewal to write to the agent's Lease; empty = no renewal is due, or the cluster never had a
     * watchdog that would read the Lease.
     */
    public Optional<FenceLease> due(long now) {
        // keep renewing the agent's Lease while the watchdog is dead: the next watchdog would stop exclusive workloads
        // if it saw no renewals
        long fence = watchdog.knownFenceMillis();
        return fence == 0
                ? Optional.empty()
                : renewal.due(acks.lastAckedSentAt(), now, fence * 1_000_000 / RENEWALS_PER_FENCE);
    }

    /** Records that the renewal returned by {@link #due} was written to the agent's Lease. */
    public void written(long answeredAt) {
        renewal.written(answeredAt);
        renewals++;
    }

    /** Returns whether the last read found the Lease of a watchdog, running or not. */
    public boolean hasWatchdogLease() {
        return watchdog.knownFenceMillis() != 0;
    }
}
