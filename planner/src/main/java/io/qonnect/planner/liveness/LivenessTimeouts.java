package io.qonnect.planner.liveness;

import io.qonnect.kb.report.Heartbeat;
import java.time.Duration;

/**
 * Timeouts for the liveness of clusters, in nanoseconds.
 *
 * @param suspectedAfter silence until a cluster is Suspected
 * @param lostAfter silence until a cluster is Lost; above suspectedAfter
 * @param returningFor how long a cluster stays Returning after its first loss; doubles with each further loss
 * @param massShare if more than this share of the live clusters is silent at once, none is declared Lost
 * @param quietFor how long a cluster must stay up after its second loss before components move there for a gain; doubles with each further loss
 */
public record LivenessTimeouts(
        long suspectedAfter, long lostAfter, long returningFor, double massShare, long quietFor) {
    static final int MAX_DOUBLINGS = 4;

    public LivenessTimeouts {
        if (suspectedAfter <= 0 || lostAfter <= suspectedAfter || returningFor < 0) {
            throw new IllegalArgumentException("suspectedAfter=" + suspectedAfter + " lostAfter=" + lostAfter
                    + " returningFor=" + returningFor + "; must be 0 < suspectedAfter < lostAfter, returningFor >= 0");
        }
    }

    public static LivenessTimeouts of(
            Duration suspected, Duration lost, Duration returning, double massShare, Duration quiet) {
        return new LivenessTimeouts(
                suspected.toNanos(), lost.toNanos(), returning.toNanos(), massShare, quiet.toNanos());
    }

    /** Returns how long moves for a gain avoid a cluster that has returned from a number of recent losses. */
    public long quietAfter(int losses) {
        return losses < 2 ? 0 : quietFor << Math.min(MAX_DOUBLINGS, losses - 2);
    }

    /** Returns the timeouts for a cluster whose heartbeats have an interval. They are never shorter than these. */
    LivenessTimeouts forInterval(long nanos) {
        return new LivenessTimeouts(
                Math.max(suspectedAfter, Heartbeat.INTERVALS_UNTIL_SUSPECTED * nanos),
                Math.max(lostAfter, Heartbeat.INTERVALS_UNTIL_LOST * nanos),
                returningFor,
                massShare,
                quietFor);
    }
}
