package io.qonnect.agent;

import io.qonnect.kb.report.Heartbeat;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides which heartbeats a quiet agent sends. A heartbeat with news goes at once. After news or an outage a few more
 * follow at the usual pace, because the lead counts heartbeats to know that it has read all queued reports. Thread safe.
 */
final class HeartbeatPacer {
    private static final int FOLLOW_UPS = 4;

    /** The delay of a heartbeat or its acknowledgement that counts as an outage. */
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private @Nullable Heartbeat last;
    private long sentAt;
    private boolean acknowledged;
    private int followUps;

    /** Returns whether to send a heartbeat now, and if so counts it as sent. */
    synchronized boolean trySend(Heartbeat heartbeat, long now) {
        long interval = heartbeat.quietInterval().toNanos();
        if (!heartbeat.equals(last) || now - sentAt > LATE_NANOS + (acknowledged ? interval : 0)) {
            followUps = FOLLOW_UPS;
        }
        if (followUps == 0 && now - sentAt < interval) {
            return false;
        }
        last = heartbeat;
        sentAt = now;
        acknowledged = false;
        return true;
    }

    synchronized void onAcknowledged(long sentNanos, long now) {
        acknowledged = true;
        followUps = now - sentNanos > LATE_NANOS ? FOLLOW_UPS : Math.max(0, followUps - 1);
    }
}
