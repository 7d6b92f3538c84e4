package io.qonnect.planner.copies;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.planner.copies.draft.MoveQueueKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one planning step for one application.
 *
 * @param body content of the next decision; null = nothing changes
 * @param failures clusters on which this generation failed, with the reason, by component
 * @param full clusters that the Score stage is asked to omit, by component; only components that need a new score sheet
 *     are listed
 * @param waitsFor clusters that would have been chosen but cannot take a component; plan again when one of them can
 * @param silences clusters whose silence must be confirmed; plan again when their reports are read to the end
 * @param waitsForTurns moves that are delayed because too many other copies are starting in their destination clusters
 * @param wakeAt monotonic time at which to plan again at the latest; Long.MAX_VALUE = never
 */
public record PlanningResult(
        @Nullable DecisionContent body,
        Map<String, Map<String, String>> failures,
        Map<String, Set<String>> full,
        Set<String> waitsFor,
        Set<String> silences,
        Set<MoveQueueKey> waitsForTurns,
        long wakeAt) {
    /**
     * The content of a decision without its author, epoch and sequence number.
     *
     * @param generation generation of the application spec that was planned
     * @param deleted whether that generation is a deletion
     * @param copies all copies
     * @param pending components that fit nowhere
     * @param choices reasons for each component with a cluster
     * @param kept volume claims left on clusters without a copy
     * @param homes clusters that hold the data, by component
     * @param failures clusters on which that generation failed, with the reason, by component
     * @param objects the objects of the copies and of the claims left behind
     * @param trials what was tried for components that missed their service levels, by component
     * @param pause the pause of the application; null = none
     * @param trigger cause of the decision
     * @param cited versions of the inputs used
     */
    public record DecisionContent(
            long generation,
            boolean deleted,
            List<Copy> copies,
            List<PendingComponent> pending,
            List<ClusterChoice> choices,
            List<RetainedVolumeClaims> kept,
            Map<String, String> homes,
            Map<String, Map<String, String>> failures,
            List<CopyObjects> objects,
            Map<String, TrialMove> trials,
            @Nullable Pause pause,
            DecisionTrigger trigger,
            DecisionInputs cited) {}
}
