package io.qonnect.agent.loop;

import io.qonnect.agent.reconcile.CommandOutcome;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ComponentReport;
import org.jspecify.annotations.Nullable;

/** State of one component in the agent's loop. Not thread safe. */
final class ComponentState {
    /** Newest command; null = the component is known only from the inventory. */
    @Nullable
    Command command;

    /** Outcome of the last command tried; null = none was tried yet. */
    @Nullable
    CommandOutcome outcome;

    /** The command that {@code outcome} belongs to; a newer one may have arrived since. */
    @Nullable
    Command tried;

    PhaseTimeout phaseTimeout = new PhaseTimeout();
    ScaleToZeroController.Sleep sleep = new ScaleToZeroController.Sleep();

    /**
     * Time in milliseconds at which the agent began to keep dropped objects running; -1 = there are none. Dropped
     * objects are those that the newest command no longer lists.
     */
    long droppedKeptSince = -1;

    /** Whether the objects that the newest command no longer lists are to be removed now. */
    boolean removeDropped;

    /** Last report sent. */
    @Nullable
    ComponentReport reported;

    /** Time of the next delayed check in milliseconds; {@link Long#MAX_VALUE} = none is scheduled. */
    long recheckAt = Long.MAX_VALUE;

    /** Whether the delayed check is running now, so that even a small step is reported. */
    boolean recheckRunning;

    boolean working;

    /** Whether a newer command or another reason to work again arrived while a worker was busy. */
    boolean rerunRequested;

    /** Number of attempts at the newest command without a final result. */
    long attempts;

    /** Number of the current round of work. A retry that was scheduled in an earlier round is dropped. */
    long workRound;
}
