package io.qonnect.kb.placement;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code placements}: the clusters that have a component, and its state in each. The topic is only
 * an output, for other programs to read.
 *
 * @param component key of the component
 * @param stamp stamp of the decision that the placement is derived from; readers keep the highest
 * @param generation the application version that the decision took into account
 * @param deleted whether the component is not wanted any more
 * @param copies its copies, ordered by cluster
 * @param pending why it fits nowhere; null when it is placed
 * @param at wall clock of the decision; for display only
 * @param moveSeconds for how long it ran in both clusters in its last planned move; null = none was measured. With
 *     {@code dataMove}, the predicted duration of its next move
 * @param moveCause why it last changed its cluster; null = it never did, or an earlier release moved it
 * @param traffic what is measured of its calls to other components
 * @param scaled what its pods request together, if an autoscaler has changed their number; null = as in its manifests
 * @param dataMove what a move of its data would take; null = it does not move with data for a gain, or is not measured yet
 * @param run its newest run; null = it has no deadline
 */
public record Placement(
        ComponentKey component,
        Stamp stamp,
        long generation,
        boolean deleted,
        List<PlacedCopy> copies,
        @Nullable String pending,
        Instant at,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long moveSeconds,
        @Nullable MoveCause moveCause,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MeasuredTraffic> traffic,
        @Nullable Resources scaled,
        @Nullable TransferForecast dataMove,
        @Nullable JobRun run) {
    public Placement {
        copies = copies == null ? List.of() : List.copyOf(copies);
        traffic = traffic == null ? List.of() : List.copyOf(traffic);
    }

    /**
     * The component's deployment in one cluster.
     *
     * @param cluster its cluster
     * @param state state of the copy
     * @param stamp identifies the decision that last changed what it runs
     * @param generation the application version it runs
     * @param replicas replicas in this cluster
     * @param reason why it is in this state, one sentence
     * @param slot see {@link Slot#id()}; two running copies with the same value are a move
     * @param scaled what its pods request together, if the component fills several slots and an autoscaler has changed their number
     */
    public record PlacedCopy(
            String cluster,
            CopyState state,
            Stamp stamp,
            long generation,
            int replicas,
            String reason,
            @Nullable String slot,
            @Nullable Resources scaled) {}
}
