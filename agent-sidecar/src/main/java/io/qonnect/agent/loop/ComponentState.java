package io.qonnect.agent.loop;

import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyDetails;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** State of one component in the agent's event loop. Not thread safe. */
final class ComponentState {
    /** Newest command; null = the component is known only from the inventory stored in the cluster. */
    @Nullable
    Command command;

    /** Outcome of the last command tried; null = none was tried yet. */
    @Nullable
    CommandOutcome outcome;

    /** The command that {@code outcome} belongs to; a newer one may have arrived since. */
    @Nullable
    Command tried;

    CommandPhaseTimer phaseTimeout = new CommandPhaseTimer();
    ScaleToZeroController.ScaleToZeroState scaleState = new ScaleToZeroController.ScaleToZeroState();

    ObsoleteObjectPruner.PruneState pruneState = new ObsoleteObjectPruner.PruneState();

    /** For each present note, when its grace period began, in milliseconds. */
    final Map<String, Long> notedSince = new HashMap<>();

    /** Whether the component ran before this agent started, and has not been reported since. */
    boolean inherited;

    /** Whether the application has Secrets in this cluster, and no command tells their values. */
    boolean hasUnknownSecrets;

    /** Last report sent. */
    @Nullable
    ComponentReport reported;

    /** Objects and pods of the last report sent, which {@code reported} leaves out. */
    @Nullable
    CopyDetails reportedDetails;

    /** Whether a comparison of the objects and pods with those of the last report is scheduled. */
    boolean detailsCheckScheduled;

    /** Since when the reports have shown their present trouble; null = the last one shows none. */
    @Nullable
    Instant troubledSince;

    /** Time of the next delayed check in milliseconds; {@link Long#MAX_VALUE} = none is scheduled. */
    long recheckAt = Long.MAX_VALUE;

    /** Whether the delayed check is running now, so that even minor progress of a rollout is reported. */
    boolean recheckRunning;

    boolean working;

    /** Whether a newer command or another reason to work again arrived while a worker was busy. */
    boolean rerunRequested;

    /** Number of attempts at the newest command without a final result. */
    long attempts;

    /**
     * Counts how often a command was passed to a worker. A retry scheduled at a lower count is outdated and dropped.
     */
    long workRound;
}
