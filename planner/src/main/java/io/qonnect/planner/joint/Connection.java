package io.qonnect.planner.joint;

import io.qonnect.kb.application.CalledAddress;
import io.qonnect.kb.application.Edge;
import io.qonnect.planner.connectivity.MissingWays;
import io.qonnect.qos.objective.Amounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connection between two members whose distance counts, or whose calls do not arrive everywhere.
 *
 * @param from index of the consumer
 * @param to index of the provider
 * @param limit its {@code maxLatency}; null = none
 * @param ways the ways that its calls lack; null = it lacks none
 * @param heard whether the distance between the present places can be judged
 * @param cautious whether new places count with the worst that their distance may be, so that noise moves nothing
 */
record Connection(
        int from,
        int to,
        Edge.@Nullable Limit limit,
        @Nullable MissingWays ways,
        boolean heard,
        boolean cautious,
        DistanceTable table)
        implements Search.Link {

    static List<Connection> all(List<Member> members, DistanceTable table, MissingWays missing) {
        Map<String, Integer> indexes = new HashMap<>();
        members.forEach(member -> indexes.put(member.name(), indexes.size()));
        List<Connection> all = new ArrayList<>();
        for (int from = 0; from < members.size(); from++) {
            for (Edge edge : members.get(from).component().connectivity()) {
                Integer to = indexes.get(edge.target());
                MissingWays ways = missing.concerns(members.get(from).name(), edge) ? missing : null;
                if (to != null && (edge.maxLatency() != null || table.isWeighed() || ways != null)) {
                    boolean heard = members.get(from).heard() && members.get(to).heard();
                    all.add(new Connection(from, to, edge.maxLatency(), ways, heard, false, table));
                }
            }
            for (CalledAddress called : members.get(from).component().addresses()) {
                Integer to = indexes.get(called.address());
                if (to != null && (called.maxLatency() != null || table.isWeighed())) {
                    all.add(new Connection(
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

    Connection cautiously() {
        return new Connection(from, to, limit, ways, heard, true, table);
    }

    boolean touches(int member) {
        return from == member || to == member;
    }

    int other(int member) {
        return from == member ? to : from;
    }

    /** A Required limit or a missing way forbids new places. Between present ones it is a fault that a move should end. */
    @Override
    public long cost(Option one, Option other) {
        if (one.cluster() == Option.NOWHERE || other.cluster() == Option.NOWHERE) {
            return 0;
        }
        boolean stays = one.present() && other.present();
        double millis = table.millis(one.cluster(), other.cluster(), cautious && !stays);
        long cost = Cost.of(table.loss(millis, cautious && !stays));
        if (forbids(millis) || whyNoWay(one.cluster(), other.cluster()) != null) {
            return stays ? cost + (heard ? Cost.PENDING : 0) : Cost.FORBIDDEN;
        }
        return cost + (exceeds(millis) ? Cost.PREFERRED : 0);
    }

    /** Returns why calls from the consumer's cluster do not reach the provider's; null = nothing is known against it. */
    @Nullable
    String whyNoWay(int consumer, int provider) {
        return ways == null || consumer == Option.NOWHERE || provider == Option.NOWHERE
                ? null
                : ways.between(table.clusters().get(consumer), table.clusters().get(provider));
    }

    /** Whether a distance breaks what is required. NaN = unknown. */
    boolean forbids(double millis) {
        return (limit != null && !limit.preferred() && exceeds(millis))
                || (Double.isNaN(millis) && table.excludesUnknown());
    }

    private boolean exceeds(double millis) {
        return limit != null && (Double.isNaN(millis) || millis > limit.millis());
    }

    /** Describes a distance, such as {@code 12.00 ms}. */
    String text(double millis) {
        if (Double.isNaN(millis)) {
            return "an unknown distance";
        }
        return limit == null ? Amounts.text(millis, "ms") : Amounts.textBeside(millis, "ms", limit.millis());
    }

    /** Describes what a distance keeps or breaks, as the end of a sentence; empty = there is nothing. */
    String verdict(double millis) {
        if (limit != null && (!limit.preferred() || !forbids(millis))) {
            return ", which " + (exceeds(millis) ? "breaks" : "keeps") + " maxLatency " + limit.text()
                    + (limit.preferred() ? " (Preferred)" : " (Required)");
        }
        return forbids(millis) ? ", which whenUnknown Exclude does not allow" : "";
    }
}
