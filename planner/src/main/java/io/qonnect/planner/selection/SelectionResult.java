package io.qonnect.planner.selection;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a choice for a component.
 *
 * @param kind type of the result
 * @param cluster chosen cluster; null exactly when there is none
 * @param total total score there, 0 to 1; 0 when the cluster is not listed
 * @param text reason, one sentence
 * @param reasons number of clusters by reason code, when no cluster fits
 * @param refused better candidates that cannot take the component now, with the reason, by cluster
 * @param full clusters that the next score sheet must omit, when no listed cluster fits and others might; else null
 * @param addsNode whether the component is new to the cluster and needs an additional node there
 */
public record SelectionResult(
        Kind kind,
        @Nullable String cluster,
        double total,
        String text,
        Map<String, Integer> reasons,
        Map<String, String> refused,
        @Nullable Set<String> full,
        boolean addsNode) {

    /** Types of results. */
    public enum Kind {
        /** The component stays on its cluster. */
        Stay,
        /** The component had no cluster and gets one. */
        Place,
        /** The component moves to a better cluster. */
        Offer,
        /** The component must leave its cluster, and gets another one. */
        Leave,
        /** The component should leave its cluster, but no other one can take it. */
        Stuck,
        /** The component has no cluster, and none can take it. */
        Nowhere
    }
}
