package io.qonnect.agent.observe;

import io.qonnect.kb.report.CopyCondition;
import org.jspecify.annotations.Nullable;

/**
 * Observed state of a component whose objects are all applied.
 *
 * @param condition Progressing, Available or Failed
 * @param podsScheduled whether all pods are bound to nodes
 * @param ready number of ready pods
 * @param wanted number of wanted pods
 * @param issue what is wrong; null = nothing is known
 */
public record ObservedComponentHealth(
        CopyCondition condition,
        boolean podsScheduled,
        int ready,
        int wanted,
        @Nullable HealthIssue issue) {
    /**
     * Returns whether the component is in a normal wait, such as an image pull, which does not count towards its
     * deadline for becoming Available.
     */
    public boolean deadlinePaused() {
        return condition == CopyCondition.Progressing && issue != null && issue.pausing();
    }
}
