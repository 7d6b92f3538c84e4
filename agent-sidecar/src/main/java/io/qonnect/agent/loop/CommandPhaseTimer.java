package io.qonnect.agent.loop;

import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long a component waits for conditions that usually resolve themselves.
 *
 * <p>A pending deletion is reported only after a minute, as deletions usually take seconds. After that minute somebody
 * has to check the finalizers, or whether two components want the same object.
 *
 * <p>A denied request is reported only after ten seconds. An API server that has just started denies requests until it
 * has loaded its access rules, and a quota denies requests until its usage is computed. Not thread safe.
 */
final class CommandPhaseTimer {
    static final long DELETION_MILLIS = 60_000;
    private static final long DENIAL_MILLIS = 10_000;

    private @Nullable Phase current;
    private long since;

    /**
     * Returns the outcome to report, given how long the command has had the same result. A denied request counts as a
     * normal retry for the first ten seconds. A wait for a deletion counts as a problem after a minute.
     */
    CommandOutcome evaluate(CommandOutcome outcome, long now) {
        Phase phase = outcome.phase();
        if (phase != current) {
            current = phase;
            since = now;
        }
        boolean over = now - since >= (phase == Phase.Denied ? DENIAL_MILLIS : DELETION_MILLIS);
        String message = outcome.message() + " after more than a minute; look at its finalizers";
        return switch (phase) {
            case Waiting -> over ? blocked(outcome, message) : outcome;
            case Stopping -> over ? outcome.as(phase, "Terminating", message) : outcome.as(phase, null, null);
            case Denied -> over ? outcome : outcome.as(Phase.Retry, outcome.reason(), outcome.message());
            default -> outcome;
        };
    }

    /** Returns whether the current phase has lasted for longer than a deletion usually takes. */
    boolean isOver(long now) {
        return current != null && now - since >= DELETION_MILLIS;
    }

    private static CommandOutcome blocked(CommandOutcome outcome, String message) {
        return CommandOutcome.ALREADY_EXISTS.equals(outcome.reason())
                ? outcome.as(Phase.Blocked, outcome.reason(), outcome.message())
                : outcome.as(Phase.Blocked, "Terminating", message);
    }
}
