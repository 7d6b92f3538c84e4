package io.qonnect.connections;

import java.time.Duration;

/**
 * Limits repeated log messages: a new message is logged at once, the same one again only once a minute. Not thread
 * safe.
 */
public final class LogThrottle {
    private static final long REPEAT_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private String lastMessage = "";
    private long lastLoggedNanos;

    /**
     * Whether a message is to be logged now.
     *
     * @param nanos monotonic time
     */
    public boolean isDue(String what, long nanos) {
        if (what.equals(lastMessage) && nanos - lastLoggedNanos < REPEAT_INTERVAL_NANOS) {
            return false;
        }
        lastMessage = what;
        lastLoggedNanos = nanos;
        return true;
    }
}
