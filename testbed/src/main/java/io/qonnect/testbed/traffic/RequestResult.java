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
 * @param failure the failure; null if the response had status 200
 * @param stalled the part of {@code nanos} in which the client did not run: the request's thread started late or waited for a
 *     processor, or the whole process stood still
 */
public record RequestResult(long at, long nanos, @Nullable RequestFailure failure, Duration stalled) {
    boolean isGood() {
        return failure == null;
    }

    public long end() {
        return at + nanos;
    }

    /** Formats the time of day, the duration, and all that the client knows of the failure. */
    public String text() {
        Instant day = Instant.now().minusNanos(System.nanoTime() - at);
        String outcome = failure == null
                ? "answered"
                : "%s from port %s to %s (%s)"
                        .formatted(
                                failure.kind(),
                                failure.sourcePort(),
                                failure.target(),
                                failure.message().strip());
        return String.format(
                Locale.ROOT,
                "%s after %.2f s: %s, client stalled for %.2f s",
                day,
                nanos / 1e9,
                outcome,
                stalled.toMillis() / 1e3);
    }
}
