package io.qonnect.testbed.traffic;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Result of one request.
 *
 * @param at time at which the request was scheduled to be sent, as {@link System#nanoTime()}
 * @param nanos time from {@code at} to the complete response or the failure
 * @param failure reason of the failure; null if the response had status 200
 */
public record RequestResult(long at, long nanos, @Nullable String failure) {
    boolean isGood() {
        return failure == null;
    }

    long end() {
        return at + nanos;
    }

    /** Formats the time of day, the duration and the reason. */
    public String text() {
        Instant day = Instant.now().minusNanos(System.nanoTime() - at);
        return String.format(
                Locale.ROOT, "%s after %.2f s: %s", day, Duration.ofNanos(nanos).toMillis() / 1000.0, failure);
    }
}
