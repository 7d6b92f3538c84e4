package io.qonnect.agent.drift;

import java.time.Duration;

/**
 * Limits how often a component is restored after changes by others. The first few changes are reverted at once, as they
 * are probably human mistakes. Further changes probably come from a program, so the pause before each restore doubles,
 * from 10 s up to 5 min. Ten minutes without a change reset the limit. All times are milliseconds of the same clock.
 */
public final class DriftCorrectionLimiter {
    /**
     * Number of consecutive corrections after which the component counts as contested: somebody else keeps changing it.
     */
    public static final int MAX_CONSECUTIVE_CORRECTIONS = 5;

    private static final long FIRST_MILLIS = Duration.ofSeconds(10).toMillis();
    private static final long MAX_MILLIS = Duration.ofMinutes(5).toMillis();

    /**
     * Time without a correction after which the back-off is reset. It must exceed the longest back-off, or waiting for
     * the next correction would itself cause a reset.
     */
    static final long QUIET_MILLIS = Duration.ofMinutes(10).toMillis();

    private int times;
    private long last;

    /** Records that the component was restored. */
    public void recordCorrection(long now) {
        times = isQuiet(now) ? 1 : times + 1;
        last = now;
    }

    /** Returns whether somebody else keeps changing the component. */
    public boolean isContested(long now) {
        return times > MAX_CONSECUTIVE_CORRECTIONS && !isQuiet(now);
    }

    /** Returns the time in milliseconds until the component may be restored again. */
    public long waitMillis(long now) {
        if (times < MAX_CONSECUTIVE_CORRECTIONS || isQuiet(now)) {
            return 0;
        }
        long pause = Math.min(MAX_MILLIS, FIRST_MILLIS << Math.min(times - MAX_CONSECUTIVE_CORRECTIONS, 10));
        // the wait is capped at the length of the pause, as the clock may have been set back
        return Math.max(0, Math.min(pause, last + pause - now));
    }

    /** Returns the time in milliseconds without a change after which a component no longer counts as contested. */
    public static long quietMillis() {
        return QUIET_MILLIS;
    }

    private boolean isQuiet(long now) {
        return times == 0 || now - last >= QUIET_MILLIS;
    }
}
