package io.qonnect.planner.leadership;

import java.time.Duration;

/**
 * Limits how long the holder of a lease may act: two thirds of the time to live after the last acknowledged renewal was
 * <em>sent</em>. Also schedules renewals. Uses only monotonic time. Immutable.
 *
 * @param ttlNanos time to live of the lease
 * @param mayActUntil monotonic nanoseconds; do not act at or after this time
 */
public record LeaseGuard(long ttlNanos, long mayActUntil) {
    /** Returns the guard of a lease whose grant request was sent at that time. */
    public static LeaseGuard granted(Duration ttl, long sentAtNanos) {
        return new LeaseGuard(ttl.toNanos(), Long.MIN_VALUE).renewed(sentAtNanos);
    }

    /** Returns the guard after an acknowledged renewal that was sent at that time. An older renewal changes nothing. */
    public LeaseGuard renewed(long sentAtNanos) {
        return new LeaseGuard(ttlNanos, Math.max(mayActUntil, sentAtNanos + ttlNanos / 3 * 2));
    }

    /** Returns when to renew again after a successful renewal that was sent at that time. */
    public long nextRenewal(long sentAtNanos) {
        return sentAtNanos + ttlNanos / 5;
    }

    /**
     * Returns when to retry after a failed renewal: immediately if it timed out, but after a short pause if it was
     * refused at once.
     */
    public long nextAttempt(long sentAtNanos) {
        return sentAtNanos + ttlNanos / 20;
    }
}
