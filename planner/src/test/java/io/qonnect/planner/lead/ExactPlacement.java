package io.qonnect.planner.lead;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.score.CandidateCluster;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rates the placements of a {@code PlacementInstance}, and finds the best placement by exhaustive search. This class
 * shares no code with the lead's choice. Components are solved from the last one backwards, and the optimum of the
 * later components bounds the search (Russian doll search).
 */
final class ExactPlacement {
    private static final double UNPLACED = 1e7;
    private static final double LATER_TIER = 1e5;
    private static final double BROKEN = 1e3;

    private final PlacementInstance instance;
    private final List<ComponentSpec> components;
    private final int count;
    private final int nowhere;

    /** Cost of each component in each cluster. The last cluster index means that the component is not placed. */
    private final double[][] own;

    /**
     * Cost of the connection from a component to an earlier component, indexed by both components and their clusters;
     * null = the two are not connected.
     */
    private final double[][][][] between;

    private final double[] optimumFrom;
    private final long[] free;
    private final int[] places;
    private int[] best;
    private double bestCost;

    /**
     * The rating of a placement.
     *
     * @param total the other fields combined into one number, in order of priority; infinite = the placement is not
     *     allowed
     * @param loss the sum of 1 minus each score, plus the weighted distances
     */
    record Rating(double total, int unplaced, int required, int preferred, double loss) {}

    ExactPlacement(PlacementInstance instance) {
        this.instance = instance;
        components = instance.spec.components();
        count = components.size();
        nowhere = instance.free.length;
        own = new double[count][nowhere + 1];
        between = new double[count][count][][];
        for (int i = 0; i < count; i++) {
            Arrays.fill(own[i], Double.POSITIVE_INFINITY);
            own[i][nowhere] = UNPLACED;
            for (CandidateCluster c : instance.sheet.components().get(i).candidates()) {
                own[i][PlacementInstance.index(c.cluster())] = c.tierRank() * LATER_TIER + 1 - c.total();
            }
        }
        double perMilli = perMilli();
        for (int i = 0; i < count; i++) {
            for (Dependency dependency : components.get(i).connectivity()) {
                between[i][PlacementInstance.index(dependency.target())] = costs(dependency, perMilli);
            }
        }
        optimumFrom = new double[count + 1];
        free = instance.free.clone();
        places = new int[count];
        best = new int[count];
    }

    private double perMilli() {
        int[] usable = IntStream.range(0, nowhere)
                .filter(k -> Arrays.stream(own).anyMatch(costs -> Double.isFinite(costs[k])))
                .toArray();
        long longest = 10;
        for (int a : usable) {
            for (int b : usable) {
                longest = Math.max(longest, instance.distances[a][b]);
            }
        }
        return instance.spec.qos().weight(Objective.latency) / longest;
    }

    private double[][] costs(Dependency dependency, double perMilli) {
        double[][] costs = new double[nowhere + 1][nowhere + 1];
        Dependency.Limit limit = dependency.maxLatency();
        for (int a = 0; a < nowhere; a++) {
            for (int b = 0; b < nowhere; b++) {
                costs[a][b] = perMilli * instance.distances[a][b];
                if (limit != null && instance.distances[a][b] > limit.millis()) {
                    costs[a][b] += limit.preferred() ? BROKEN : Double.POSITIVE_INFINITY;
                }
            }
        }
        return costs;
    }

    /**
     * Rates a placement.
     *
     * @param chosen cluster of each component; -1 = none
     */
    Rating rate(int[] chosen) {
        double perMilli = perMilli();
        long[] left = instance.free.clone();
        double total = 0;
        double loss = 0;
        int unplaced = 0;
        int[] broken = new int[2];
        for (int i = 0; i < count; i++) {
            int at = chosen[i];
            if (at < 0) {
                unplaced++;
                total += UNPLACED;
                continue;
            }
            left[at] -= components.get(i).request().cpuMillis();
            total += left[at] < 0 ? Double.POSITIVE_INFINITY : own[i][at];
            loss += own[i][at] % LATER_TIER;
            for (Dependency dependency : components.get(i).connectivity()) {
                int target = PlacementInstance.index(dependency.target());
                Dependency.Limit limit = dependency.maxLatency();
                long millis = chosen[target] < 0 ? 0 : instance.distances[at][chosen[target]];
                total += between[i][target][at][chosen[target] < 0 ? nowhere : chosen[target]];
                loss += perMilli * millis;
                if (limit != null && millis > limit.millis()) {
                    broken[limit.preferred() ? 1 : 0]++;
                }
            }
        }
        return new Rating(total, unplaced, broken[0], broken[1], loss);
    }

    /** Returns the best placement. */
    int[] solve() {
        for (int first = count - 1; first >= 0; first--) {
            best[first] = nowhere;
            bestCost = optimumFrom[first + 1] + UNPLACED;
            search(first, 0, new double[count][nowhere + 1]);
            optimumFrom[first] = bestCost;
        }
        return Arrays.stream(best).map(k -> k == nowhere ? -1 : k).toArray();
    }

    /**
     * Searches the placements of this component and all later ones.
     *
     * @param links cost of each component's connections to the placed components, by component and cluster
     */
    private void search(int component, double cost, double[][] links) {
        if (component == count) {
            best = places.clone();
            bestCost = cost;
            return;
        }
        long request = components.get(component).request().cpuMillis();
        for (int k = 0; k <= nowhere; k++) {
            double next = cost + own[component][k] + links[component][k];
            if (next + optimumFrom[component + 1] >= bestCost || (k < nowhere && free[k] < request)) {
                continue;
            }
            places[component] = k;
            take(k, request);
            double[][] after = links.clone();
            if (next + leastOfRest(component, after) < bestCost) {
                search(component + 1, next, after);
            }
            take(k, -request);
        }
    }

    /**
     * Adds the cost of a placed component's connections to the later components, and returns a lower bound for the cost
     * of those components.
     */
    private double leastOfRest(int placed, double[][] links) {
        double sum = 0;
        for (int i = placed + 1; i < count; i++) {
            if (between[i][placed] != null) {
                links[i] = links[i].clone();
            }
            double least = UNPLACED;
            for (int k = 0; k < nowhere; k++) {
                links[i][k] += between[i][placed] == null ? 0 : between[i][placed][k][places[placed]];
                if (free[k] >= components.get(i).request().cpuMillis()) {
                    least = Math.min(least, own[i][k] + links[i][k]);
                }
            }
            sum += least;
        }
        return sum;
    }

    private void take(int cluster, long millis) {
        if (cluster < nowhere) {
            free[cluster] -= millis;
        }
    }
}
