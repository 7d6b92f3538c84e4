package io.qonnect.agent.reconcile.exclusive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.kb.command.Command;
import java.util.Optional;

/**
 * Guards the workloads that must never run in two clusters (exclusive workloads). Such a workload may start only when
 * it certainly runs nowhere else. The design is explained in docs/development/decisions.md.
 */
public final class ExclusiveWorkloadStartGuard {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final ExclusiveComponentWriteGuard permit;

    public ExclusiveWorkloadStartGuard(
            MemberClusterApi api, OwnershipLabeler objectLabels, ExclusiveComponentWriteGuard permit) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.permit = permit;
    }

    /**
     * Returns why a workload that must never run in two clusters cannot be applied now; empty = it can. Nothing is
     * applied while Kafka acknowledges no heartbeats. A missing or stopped workload also needs a command issued after
     * the last gap in the heartbeats, because the workload may have been started elsewhere during the gap.
     */
    public Optional<CommandOutcome> obstacle(
            Command command, AppInventory inventory, ObjectRef ref, Optional<JsonNode> live) {
        if (!permit.hasRecentAck()) {
            return Optional.of(CommandOutcome.of(
                    Phase.Retry,
                    inventory,
                    "NotHeard",
                    ref.text() + " is exclusive, and is not touched while no heartbeat is acknowledged"));
        }
        boolean fenced = live.isPresent() && FencedWorkloadMarker.isFenced(live.get());
        boolean newer = live.isEmpty() || command.stamp().isAbove(objectLabels.stampOf(live.get()));
        if ((live.isPresent() && !fenced) || (newer && permit.isCommandFresh(command.lastReport()))) {
            return Optional.empty();
        }
        return Optional.of(CommandOutcome.of(
                Phase.Fenced,
                inventory,
                "Fenced",
                ref.text() + (fenced ? " was stopped by the watchdog" : " does not run")
                        + ", and its command was issued before this agent reported again"));
    }

    /**
     * Fails unless the command is allowed to start an exclusive workload (allowed in only one cluster at a time).
     * Called before a workload is deleted to be recreated, as the workload has to be started again afterwards.
     */
    public void requireStart(ObjectRef ref, Command command) throws ApiFailure {
        if (!permit.hasRecentAck() || !permit.isCommandFresh(command.lastReport())) {
            throw new ApiFailure(
                    ApiFailure.NO_ANSWER,
                    "NotHeard",
                    ref.text()
                            + " is exclusive, has to be made anew, and stays unchanged until a command allows it to start");
        }
    }

    /**
     * Creates an exclusive workload with zero replicas, before the workload is started. From then on the watchdog sees
     * the workload, and stopping the workload changes its resource version. A start that comes too late, for example
     * because this process was paused, then fails with a version conflict.
     */
    public void prepare(ObjectNode marked) throws ApiFailure {
        OwnershipLabeler.expect(marked, api.apply(FencedWorkloadMarker.stopped(marked), true));
        if (!permit.hasRecentAck()) {
            throw new ApiFailure(ApiFailure.NO_ANSWER, "NotHeard", "no heartbeat is acknowledged any more");
        }
    }
}
