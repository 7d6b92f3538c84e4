package io.qonnect.agent.kubernetes.watch;

import java.util.concurrent.TimeUnit;

/**
 * Tracks whether a collection can be watched. A failure is reported after 30 s. Times are monotonic, in nanoseconds.
 */
final class WatchOutageTracker {
    private static final long REPORT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private boolean lost;
    private boolean reported;
    private long since;

    /** Records a failure. Returns whether to report the failure now; an outage is reported only once. */
    boolean failed(long now) {
        if (!lost) {
            lost = true;
            since = now;
        }
        boolean shouldReport = !reported && now - since >= REPORT_AFTER_NANOS;
        reported |= shouldReport;
        return shouldReport;
    }

    /**
     * Records a success. Returns whether to report the recovery, which is the case only if the preceding failure was
     * reported.
     */
    boolean succeeded() {
        boolean shouldReport = reported;
        lost = false;
        reported = false;
        return shouldReport;
    }
}
