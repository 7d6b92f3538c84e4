package io.qonnect.planner.joint;

import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.ExternalEndpoint;
import io.qonnect.planner.connectivity.UnreachableClusterPairs;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Calls from one component to another that affect where both are placed. Either the round-trip time matters, or some
 * pairs of clusters have no network path for the calls.
 *
 * @param from index of the calling component
 * @param to index of the called component
 * @param limit the connection's {@code maxLatency}; null = none
 * @param ways the pairs of clusters between which the calls cannot be routed; null = none
 * @param heard whether the round-trip measurements of the components' current clusters are up to date
 * @param cautious whether new clusters are rated with their worst-case round-trip time, so that measurement noise
 *     causes no move
 */
record ComponentConnection(
        int from,
        int to,
        Dependency.@Nullable Limit limit,
        @Nullable UnreachableClusterPairs ways,
        boolean heard,
        boolean cautious,
        RoundTripTimeTable table)
        implements PlacementSearch.Link {

    static List<ComponentConnection> all(
            List<JointPlacementComponent> members, RoundTripTimeTable table, UnreachableClusterPairs missing) {
        Map<String, Integer> indexes = new HashMap<>();
        members.forEach(member -> indexes.put(member.name(), indexes.size()));
        List<ComponentConnection> all = new ArrayList<>();
        for (int from = 0; from < members.size(); from++) {
            for (Dependency dependency : members.get(from).component().connectivity()) {
                Integer to = indexes.get(dependency.target());
                UnreachableClusterPairs unreachable =
                        missing.affects(members.get(from).name(), dependency) ? missing : null;
                if (to != null && (dependency.maxLatency() != null || table.isWeighed() || unreachable != null)) {
                    boolean heard = members.get(from).heard() && members.get(to).heard();
                    all.add(new ComponentConnection(
                            from, to, dependency.maxLatency(), unreachable, heard, false, table));
                }
            }
            for (ExternalEndpoint called : members.get(from).component().addresses()) {
                Integer to = indexes.get(called.address());
                if (to != null && (called.maxLatency() != null || table.isWeighed())) {
                    all.add(new ComponentConnection(
                            from,
                            to,
                            called.maxLatency(),
                            null,
                            members.get(from).heard(),
                            false,
                            table));
                }
            }
        }
        return all;
    }

    ComponentConnection withConservativeEstimates() {
        return new ComponentConnection(from, to, limit, ways, heard, true, table);
    }

    boolean touches(int member) {
        return from == member || to == member;
    }

    int other(int member) {
        return from == member ? to : from;
    }

    /**
     * Returns the connection's cost for a placement of its two components. A new placement is forbidden if it violates
     * a Required limit or lacks a network path. The current placement gets a penalty instead, so that a move which ends
     * the violation is preferred.
     */
    @Override
    public long cost(PlacementOption one, PlacementOption other) {
        if (one.cluster() == PlacementOption.NOWHERE || other.cluster() == PlacementOption.NOWHERE) {
            return 0;
        }
        boolean stays = one.present() && other.present();
        double millis = table.millis(one.cluster(), other.cluster(), cautious && !stays);
        long cost = PlacementCost.of(table.loss(millis, cautious && !stays));
        if (forbids(millis) || whyNoPath(one.cluster(), other.cluster()) != null) {
            return stays ? cost + (heard ? PlacementCost.PENDING : 0) : PlacementCost.FORBIDDEN;
        }
        return cost + (exceeds(millis) ? PlacementCost.PREFERRED : 0);
    }

    /**
     * Returns why calls cannot be routed from one cluster to another; null = no known obstacle.
     *
     * @param consumer index of the calling cluster
     * @param provider index of the called cluster
     */
    @Nullable
    String whyNoPath(int consumer, int provider) {
        return ways == null || consumer == PlacementOption.NOWHERE || provider == PlacementOption.NOWHERE
                ? null
                : ways.between(table.clusters().get(consumer), table.clusters().get(provider));
    }

    /**
     * Whether a round-trip time rules out a placement. It does if it exceeds a Required {@code maxLatency}. An unknown
     * time (NaN) exceeds every limit, and is also ruled out by {@code whenUnknown: Exclude}.
     */
    boolean forbids(double millis) {
        return (limit != null && !limit.preferred() && exceeds(millis))
                || (Double.isNaN(millis) && table.excludesUnknown());
    }

    private boolean exceeds(double millis) {
        return limit != null && (Double.isNaN(millis) || millis > limit.millis());
    }

    /** Describes a round-trip time, such as {@code 12.00 ms}. */
    String text(double millis) {
        if (Double.isNaN(millis)) {
            return "an unknown distance";
        }
        return limit == null
                ? AmountFormatter.text(millis, "ms")
                : AmountFormatter.textDistinctFrom(millis, "ms", limit.millis());
    }

    /**
     * Returns a clause such as {@code , which breaks maxLatency 20 ms (Required)}, to append to a sentence about the
     * round-trip time; empty = no limit applies.
     */
    String verdict(double millis) {
        if (limit != null && (!limit.preferred() || !forbids(millis))) {
            return ", which " + (exceeds(millis) ? "breaks" : "keeps") + " maxLatency " + limit.text()
                    + (limit.preferred() ? " (Preferred)" : " (Required)");
        }
        return forbids(millis) ? ", which whenUnknown Exclude does not allow" : "";
    }
}
