package io.qonnect.planner.liveness;

import io.qonnect.qos.objective.AmountFormatter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The liveness state of one cluster. Times are monotonic nanoseconds. */
final class ClusterLiveness {
    ClusterState state = ClusterState.Suspected;

    /** Time at which the cluster entered its state. */
    long since;

    /** Time of the last heartbeat that counts as a sign of life. */
    long lastHeartbeatAt;

    /** Whether this process or an earlier one ever received a heartbeat. */
    boolean hasSentHeartbeat;

    /** Whether the last heartbeat announced a clean shutdown of the agent. */
    boolean awaitsAgent;

    /** Interval of a quiet cluster's heartbeats; 0 = the cluster is not quiet. */
    long quietInterval;

    /** Whether the cluster was quiet at {@link #lastHeartbeatAt}, so that the gap since is no delay. */
    boolean wasQuiet;

    /** Number of times the cluster was Lost since its last long period without a loss. */
    int losses;

    /** Number of losses that each followed the last return within hours. */
    private int recentLosses;

    /** Time of the last heartbeat whose problem was put down to a restart of the control plane. */
    long excusedAt;

    /**
     * Time of the last heartbeat whose silent API server was within the cluster's patience. The initial value is the start
     * of the monitoring, because a new process cannot know whether the API server has just been away.
     */
    long apiServerAwayAt;

    /** Start of the present period without a loss. */
    private long settled;

    /**
     * Time at which a Suspected cluster's report topic was read to its end, which rules out consumer lag as the cause
     * of the silence. {@link Long#MAX_VALUE} until then.
     */
    private long read;

    private String failure = "";
    private long failed;

    /** Time of the last heartbeat that reported another problem than {@link #failure}. */
    private long failedOtherwise;

    ClusterLiveness(long nanos) {
        since = nanos;
        lastHeartbeatAt = nanos;
        excusedAt = nanos;
        apiServerAwayAt = nanos;
        read = nanos;
        failed = nanos;
        failedOtherwise = nanos;
        settled = nanos;
    }

    void enter(ClusterState next, long nanos) {
        state = next;
        since = nanos;
    }

    /** Marks the cluster as Suspected. It may be silent, or its reports may be unread. */
    void suspect(long nanos) {
        enter(ClusterState.Suspected, nanos);
        read = Long.MAX_VALUE;
    }

    /** Records that all reports written before the cluster became Suspected have been read. */
    void readTo(long nanos) {
        read = Math.min(read, nanos);
    }

    boolean isUnread() {
        return state == ClusterState.Suspected && read == Long.MAX_VALUE;
    }

    /**
     * Returns the duration for which the cluster's reports could not be read. This duration does not count as silence.
     */
    long unread(long nanos) {
        return state == ClusterState.Suspected ? Math.max(0, Math.min(read, nanos) - since) : 0;
    }

    /** Marks the cluster as Alive once it has sent heartbeats for long enough after a loss. */
    void settle(long nanos) {
        enter(ClusterState.Alive, nanos);
        settled = nanos;
    }

    /**
     * Counts a loss of the cluster. Earlier losses are forgotten if the cluster had no loss for the duration
     * {@code quietPeriod}, or {@code memory} as far as {@link #steadyFrom} is concerned.
     */
    void lose(long quietPeriod, long memory, long nanos) {
        recentLosses = !hasSentHeartbeat
                ? 0
                : state != ClusterState.Returning && lastHeartbeatAt - settled > memory ? 1 : recentLosses + 1;
        boolean lossesExpired = state != ClusterState.Returning && lastHeartbeatAt - settled > quietPeriod;
        losses = lossesExpired ? 1 : losses + 1;
        enter(ClusterState.Lost, nanos);
    }

    /** Returns when the cluster has been up for long enough after repeated losses. */
    long steadyFrom(LivenessTimeouts times) {
        return recentLosses < 2 ? Long.MIN_VALUE : settled + times.quietAfter(recentLosses);
    }

    /** Returns the time from which the timeout until Lost counts. */
    long silentSince() {
        return Math.max(lastHeartbeatAt, excusedAt);
    }

    /** Whether the agent has reported a restart of the control plane since the cluster last worked. */
    boolean wasExcused() {
        return excusedAt > lastHeartbeatAt;
    }

    /** Records a heartbeat that reports the cluster as not working. */
    void recordFailure(String what, long nanos) {
        if (!what.equals(failure)) {
            failedOtherwise = failed;
        }
        failure = what;
        failed = nanos;
        readTo(nanos);
    }

    /** Returns the problem that the agent reports; null = none, or the agent is silent. */
    @Nullable
    String reportedProblem(long nanos, long suspectedAfter) {
        return failed > lastHeartbeatAt && nanos - failed < suspectedAfter ? failure : null;
    }

    /** Returns a message that says what is wrong with the cluster, and for how long. */
    String silence(String cluster, long nanos, long suspectedAfter) {
        String unhealthyReason = reportedProblem(nanos, suspectedAfter);
        return unhealthyReason == null
                ? cluster + " has sent no heartbeats for " + text(nanos - silentSince())
                : unhealthyReason + " for " + text(nanos - Math.max(lastHeartbeatAt, failedOtherwise));
    }

    static String text(long nanos) {
        Duration duration = Duration.ofNanos(nanos);
        if (duration.toSeconds() == 0) {
            return duration.toMillis() + " ms";
        }
        return duration.toSeconds() < 10
                ? AmountFormatter.brief(Math.floor(duration.toMillis() / 100.0) / 10, "s")
                : duration.toSeconds() + " s";
    }
}
