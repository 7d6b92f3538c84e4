package io.qonnect.agent.fence;

import org.jspecify.annotations.Nullable;

/**
 * Estimates, for the watchdog, the time since Kafka last acknowledged a heartbeat of the agent. The only input is the
 * agent's {@link FenceLease}. The estimate may be too long but is never too short, so the watchdog may stop exclusive
 * workloads (allowed in only one cluster at a time) early but never late. Times are monotonic, in nanoseconds of the
 * process that reads the Lease. Not thread safe.
 */
public final class AgentSilenceTimer {
    private final long fenceTimeout;
    private @Nullable FenceLease seen;

    /** Lower bound for the time at which the agent wrote the newest renewal that was read from the Lease. */
    private long notBefore;

    /** Time at which the last read request for the Lease was sent. That read returned the newest known renewal. */
    private long lastRequestAt;

    private long lastHeartbeatAt;

    /**
     * Creates a timer. Nothing is known about the agent's earlier heartbeats, so the timer starts with half of
     * {@code fenceTimeout} already elapsed.
     *
     * @param fenceTimeout time without a heartbeat after which {@link #isExpired} becomes true
     */
    public AgentSilenceTimer(long fenceTimeout, long now) {
        this.fenceTimeout = fenceTimeout;
        lastHeartbeatAt = now - fenceTimeout / 2;
        lastRequestAt = lastHeartbeatAt;
        notBefore = lastHeartbeatAt;
    }

    /**
     * Makes a new timer expire within a fifth of its timeout, which is enough for a running agent to renew its Lease.
     *
     * <p>The watchdog calls this if the Lease is already older than the timeout at its first read. The whole cluster
     * was then probably down, and its nodes have restarted workloads that may run elsewhere by now.
     */
    public void shortenFirstWait(long now) {
        lastHeartbeatAt = Math.min(lastHeartbeatAt, now - fenceTimeout * 4 / 5);
    }

    /**
     * Records a read of the Lease. The read must come from the API server's store, not from a cache.
     *
     * @param requestedAt when the request was sent
     * @param lease the Lease; null = there is none
     */
    public void read(long requestedAt, @Nullable FenceLease lease) {
        FenceLease before = seen;
        if (lease == null) {
            return;
        }
        boolean same = before != null && before.incarnation().equals(lease.incarnation());
        if (before != null && same && lease.beat() > before.beat()) {
            // Renewal n shows that Kafka acknowledged a heartbeat sent after renewal n - 1. If the previous read saw
            // renewal n - 1, that heartbeat is newer than notBefore. Otherwise renewal n - 1 came after the previous
            // read, so the heartbeat is newer than lastRequestAt.
            recordHeartbeat(lease.beat() == before.beat() + 1 ? notBefore : lastRequestAt);
        }
        if (before == null || !same || lease.beat() > before.beat()) {
            seen = lease;
            notBefore = lastRequestAt;
        }
        lastRequestAt = requestedAt;
    }

    private void recordHeartbeat(long at) {
        if (at - lastHeartbeatAt > 0) {
            lastHeartbeatAt = at;
        }
    }

    /**
     * Returns whether the agent's last heartbeat may be older than the timeout. If so, the watchdog stops the workloads
     * that must never run in two clusters.
     */
    public boolean isExpired(long now) {
        return now - lastHeartbeatAt >= fenceTimeout;
    }

    /** Returns the last renewal read from the agent's Lease as text, for logs and annotations. */
    public String last() {
        return seen == null ? "none" : seen.text();
    }
}
