package io.qonnect.kb.application;

import org.jspecify.annotations.Nullable;

/**
 * Marks a component that holds the users' entry: Ingresses, routes, gateways and load balancers, but no pods. The
 * application reader splits such a component off every component that has the field {@code entry}, so that the entry
 * and the pods can be in different clusters.
 *
 * @param policy what the entry does when the pods behind it move
 * @param of the component that the entry was split from; null = the user wrote the entry as a separate component
 * @param overlapSeconds with the policy Follows, how long the old entry forwards calls; null = derived from the entry's
 *     DNS time-to-live
 */
public record EntrySpec(
        Policy policy, @Nullable String of, @Nullable Integer overlapSeconds) {
    /** Whether Ingresses, routes and load balancers move along when the pods behind them move to another cluster. */
    public enum Policy {
        /** The entry keeps its cluster and its address, and routes calls to the pods wherever they run. */
        Stays,
        /** The entry moves with the pods. The old entry forwards calls until DNS points to the new one. */
        Follows
    }

    /** Returns the name of the generated component that takes this component's Ingresses, routes and load balancers. */
    public static String nameFor(String component) {
        return component + "-entry";
    }
}
