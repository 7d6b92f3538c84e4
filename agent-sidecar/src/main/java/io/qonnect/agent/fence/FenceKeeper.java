package io.qonnect.agent.fence;

import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the agent whether exclusive components may be touched, when to look for the watchdog, and when to write
 * the next beat for it. Times are monotonic, in nanoseconds. Not thread safe.
 */
public final class FenceKeeper {
    /**
     * Number of heartbeats that may be lost before exclusive components are no longer started. Less than half of any
     * fence.
     */
    private static final int MAX_LOST_HEARTBEATS = 14;

    /**
     * Heartbeats between two checks of a running watchdog. Without a running watchdog the agent checks with every
     * heartbeat, since a new one has to be reported quickly.
     */
    private static final int LOOKUP_HEARTBEATS = 4;

    /** Number of renewals of the agent's Lease within one fence. */
    private static final int RENEWALS_PER_FENCE = 20;

    /**
     * Number of beats without a gap after which the watchdog has certainly noticed the agent, and does not stop again
     * what is started now.
     */
    private static final int RENEWALS_UNTIL_NOTICED = 3;

    private final long heartbeat;
    private final AcknowledgedHeartbeats hearing;
    private final LeaseRenewalTimer renewal;
    private final WatchdogPresence watchdog = new WatchdogPresence();
    private long lookedAt;
    private boolean looked;

    /** Beats written since the agent has been heard without a gap. */
    private int renewals;

    /**
     * @param incarnation random id of this agent's process
     * @param heartbeat interval of the agent's heartbeats
     */
    public FenceKeeper(String incarnation, Duration heartbeat, long now) {
        this.heartbeat = heartbeat.toNanos();
        hearing = new AcknowledgedHeartbeats(incarnation, MAX_LOST_HEARTBEATS * this.heartbeat);
        renewal = new LeaseRenewalTimer(incarnation);
        lookedAt = now - LOOKUP_HEARTBEATS * this.heartbeat;
    }

    /** Records an acknowledged heartbeat; see {@link AcknowledgedHeartbeats#acknowledged}. */
    public void acknowledged(long sequence, long sentAt, long now) {
        renewals = hearing.isHeard(now) ? renewals : 0;
        hearing.acknowledged(sequence, sentAt, now);
    }

    /** Returns whether exclusive components may be touched: the agent is heard, and its watchdog knows that. */
    public boolean isHeard(long now) {
        boolean noticed = watchdog.knownFenceMillis() == 0 || renewals >= RENEWALS_UNTIL_NOTICED;
        return noticed && hearing.isHeard(now);
    }

    /**
     * Returns whether a command that the lead decided after reading this report may start a workload that does not run.
     */
    public boolean isAnswered(@Nullable ReportPosition heard, long now) {
        return isHeard(now) && hearing.isAnswered(heard, now);
    }

    /**
     * Returns whether the search for a watchdog has a result. If a Lease was found, it has to change once before its
     * watchdog counts as running.
     */
    public boolean knowsWatchdog(long now) {
        return looked && (watchdog.knownFenceMillis() == 0 || watchdog.fenceMillis(now) != null);
    }

    /** Returns the watchdog's fence in milliseconds, for the next heartbeat; null = the cluster has no watchdog. */
    public @Nullable Long fenceMillis(long now) {
        return watchdog.fenceMillis(now);
    }

    /** Returns whether to read the watchdog's Lease now. If so, the next read is scheduled from now. */
    public boolean looks(long now) {
        long apart = watchdog.fenceMillis(now) == null ? heartbeat : LOOKUP_HEARTBEATS * heartbeat;
        if (now - lookedAt < apart) {
            return false;
        }
        lookedAt = now;
        return true;
    }

    /** Records a read of the watchdog's Lease; see {@link WatchdogPresence#read}. */
    public void saw(@Nullable String version, long fenceMillis, long now) {
        looked = true;
        watchdog.read(version, fenceMillis, now);
    }

    /** Returns the beat to write now; empty = none is due, or there never was a watchdog to read it. */
    public Optional<FenceLease> due(long now) {
        // also while the watchdog is dead: the next one has to find beats, or it would stop exclusive workloads
        long fence = watchdog.knownFenceMillis();
        return fence == 0
                ? Optional.empty()
                : renewal.due(hearing.heardAt(), now, fence * 1_000_000 / RENEWALS_PER_FENCE);
    }

    /** Records that the due beat was written. */
    public void written(long answeredAt) {
        renewal.written(answeredAt);
        renewals++;
    }
}
