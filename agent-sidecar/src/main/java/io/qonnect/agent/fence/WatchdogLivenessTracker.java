package io.qonnect.agent.fence;

import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the cluster's watchdog is running. The watchdog counts as running while its Lease changes regularly.
 * Times are monotonic, in nanoseconds. Not thread safe.
 */
public final class WatchdogLivenessTracker {
    private @Nullable String version;
    private long fenceMillis;
    private long changedAt;
    private boolean changed;

    /**
     * Records a read of the watchdog's Lease.
     *
     * @param read version of the Lease; null = there is none
     * @param fence the fence timeout in the Lease: milliseconds without a heartbeat after which exclusive workloads are
     *     stopped
     */
    public void read(@Nullable String read, long fence, long now) {
        if (read == null) {
            changed = false;
        } else if (version != null && !read.equals(version)) {
            changed = true;
            changedAt = now;
        }
        version = read;
        fenceMillis = fence;
    }

    /**
     * Returns the duration of the watchdog's Lease in milliseconds, even if that watchdog has died; 0 = no Lease was
     * found.
     */
    public long knownFenceMillis() {
        return fenceMillis;
    }

    /**
     * Returns the milliseconds without a heartbeat after which the watchdog stops workloads; null = no watchdog is
     * running. A watchdog counts as running if its Lease has changed within half of that time.
     */
    public @Nullable Long fenceMillis(long now) {
        return changed && (now - changedAt) / 1_000_000 < fenceMillis / 2 ? Long.valueOf(fenceMillis) : null;
    }
}
