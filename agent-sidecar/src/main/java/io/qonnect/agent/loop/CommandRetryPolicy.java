package io.qonnect.agent.loop;

import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import java.util.OptionalLong;

/** Chooses the delay before a command is retried, from the outcome of its last attempt. */
final class CommandRetryPolicy {
    private static final long FIRST_RETRY_MILLIS = 50;
    private static final long MAX_RETRY_MILLIS = 5_000;
    private static final long MAX_STOPPING_MILLIS = 1_000;

    /**
     * First retry delay after the API server denied a request. The delay is short enough to notice newly granted rights
     * soon, and long enough that retries without the rights cause little load.
     */
    private static final long FIRST_DENIED_MILLIS = 5_000;

    private static final long MAX_DENIED_MILLIS = 300_000;

    /**
     * First retry delay while another object is being deleted. The delay stays the same for ten seconds, which is
     * enough for most deletions, and then grows.
     */
    private static final long FIRST_WAITING_MILLIS = 200;

    private static final long FAST_WAITING_ATTEMPTS = 50;

    /** Number of attempts, about a minute, after which something is assumed to block the deletion. */
    private static final long FAST_STOPPING_ATTEMPTS = 60;

    private CommandRetryPolicy() {}

    /**
     * Returns the delay in milliseconds; empty = no retry until something changes.
     *
     * @param attempts number of earlier attempts
     */
    static OptionalLong after(Phase phase, long attempts) {
        return switch (phase) {
            case Waiting ->
                OptionalLong.of(
                        doubled(FIRST_WAITING_MILLIS, Math.max(0, attempts - FAST_WAITING_ATTEMPTS), MAX_RETRY_MILLIS));
            case Stopping, Hooks ->
                OptionalLong.of(
                        attempts < FAST_STOPPING_ATTEMPTS
                                ? doubled(FIRST_RETRY_MILLIS, attempts, MAX_STOPPING_MILLIS)
                                : MAX_RETRY_MILLIS);
            case Retry -> OptionalLong.of(doubled(FIRST_RETRY_MILLIS, attempts, MAX_RETRY_MILLIS));
            case Blocked -> OptionalLong.of(MAX_RETRY_MILLIS);
            case Denied -> OptionalLong.of(doubled(FIRST_DENIED_MILLIS, attempts, MAX_DENIED_MILLIS));
            case Refused -> OptionalLong.of(MAX_DENIED_MILLIS);
            case Applied, ObjectsGone, Fenced, Stale -> OptionalLong.empty();
        };
    }

    private static long doubled(long first, long attempts, long longest) {
        return Math.min(longest, first << Math.min(attempts, 7));
    }
}
