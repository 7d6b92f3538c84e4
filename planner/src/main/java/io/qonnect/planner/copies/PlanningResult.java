package io.qonnect.planner.copies;

import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.planner.copies.draft.DecisionContent;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.MoveQueueKey;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one planning step for one application.
 *
 * @param change the next decision; null = nothing changes
 * @param failures clusters on which this generation failed, with the reason, by component
 * @param full clusters that the Score stage is asked to omit, by component; only components that need a new score sheet
 *     are listed
 * @param waitsFor the changes after which to plan again
 * @param silences clusters whose silence must be confirmed; plan again when their reports are read to the end
 * @param awaitedPermits moves that are delayed because too many other copies are starting in their destination clusters
 * @param wakeAt monotonic time at which to plan again at the latest; Long.MAX_VALUE = never
 */
public record PlanningResult(
        @Nullable Change change,
        Map<String, Map<String, Failure>> failures,
        Map<String, Set<String>> full,
        Set<AwaitedChange> waitsFor,
        Set<String> silences,
        Set<MoveQueueKey> awaitedPermits,
        long wakeAt) {
    /**
     * The next decision, without its author, epoch and sequence number.
     *
     * @param cited versions of the inputs used
     * @param moveCauses why slots change their clusters in this decision, by {@link Slot#key()}
     */
    public record Change(
            DecisionContent content,
            DecisionTrigger trigger,
            DecisionInputs cited,
            Map<String, MoveCause> moveCauses) {}
}
