package io.qonnect.planner.joint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds one option for each component so that the total cost is minimal. Branch and bound solves small problems
 * exactly. If the step limit is reached, the search is repeated on subsets of a few related components, while the other
 * components keep their options from the best solution so far. Limits count steps, not time, so the same problem always
 * has the same solution.
 */
final class PlacementSearch {
    /** Search limits, in steps. A step evaluates one option once. */
    private static final long STEPS_FOR_ALL = 150_000;

    private static final long STEPS_FOR_PARTS = 500_000;
    private static final long STEPS_FOR_ONE_PART = 15_000;

    /** Number of components in a subset that is optimized on its own. */
    private static final int PART = 6;

    private static final int OPEN = -1;

    /** A connection between two components, by their indexes. */
    interface Link {
        int from();

        int to();

        /** Returns the {@link PlacementCost} of the connection if its two components get these options. */
        long cost(PlacementOption from, PlacementOption to);
    }

    /** The capacity of the clusters. */
    interface CapacityCheck {
        /** Whether all these components fit into a cluster together. Implementations must not retain the set. */
        boolean holds(int cluster, BitSet components);
    }

    private final PlacementOption[][] options;
    private final List<List<Link>> links = new ArrayList<>();
    private final CapacityCheck capacityCheck;
    private final BitSet[] inCluster;

    /** Cost of each option, including its links to components whose option is already chosen. */
    private final long[][] costs;

    /** For each option, the number of links to already assigned components that forbid the option. */
    private final int[][] conflictCounts;

    /**
     * A change counter for each cluster's assigned components, starting at 1. It invalidates cached capacity checks.
     */
    private final int[] versions;

    /**
     * Caches the capacity check of each component and option. The value is the cluster's entry in {@link #versions} at
     * the time of the check: positive if the component fitted, negative if not.
     */
    private final int[][] checkedVersions;

    private final int[] chosen;
    private int[] best;
    private long bestCost;
    private long steps;
    private long limit;
    private long random;

    /**
     * Creates a search.
     *
     * @param options the options of each component. If a component can stay in its cluster, staying is its first
     *     option. A component's last option is its fallback, which must be compatible with every other component's
     *     current cluster and last option
     */
    private PlacementSearch(
            List<List<PlacementOption>> options, List<Link> all, CapacityCheck capacityCheck, int clusters) {
        this.options =
                options.stream().map(o -> o.toArray(PlacementOption[]::new)).toArray(PlacementOption[][]::new);
        this.capacityCheck = capacityCheck;
        inCluster = IntStream.range(0, clusters).mapToObj(c -> new BitSet()).toArray(BitSet[]::new);
        costs = options.stream()
                .map(o -> o.stream().mapToLong(PlacementOption::cost).toArray())
                .toArray(long[][]::new);
        conflictCounts = options.stream().map(o -> new int[o.size()]).toArray(int[][]::new);
        checkedVersions = options.stream().map(o -> new int[o.size()]).toArray(int[][]::new);
        versions = new int[clusters];
        Arrays.fill(versions, 1);
        options.forEach(o -> links.add(new ArrayList<>()));
        for (Link link : all) {
            links.get(link.from()).add(link);
            links.get(link.to()).add(link);
        }
        chosen = new int[options.size()];
        Arrays.fill(chosen, OPEN);
        best = chosen.clone();
    }

    /** Returns the chosen option of each component. Current placements change only if that lowers the cost. */
    static List<PlacementOption> best(
            List<List<PlacementOption>> options, List<Link> links, CapacityCheck capacityCheck, int clusters) {
        PlacementSearch search = new PlacementSearch(options, links, capacityCheck, clusters);
        search.run();
        return IntStream.range(0, options.size())
                .mapToObj(i -> options.get(i).get(search.best[i]))
                .toList();
    }

    private void run() {
        int count = options.length;
        for (int i = 0; i < count; i++) {
            bestCost += choose(i, options[i][0].present() && isPossible(i, 0) ? 0 : options[i].length - 1);
        }
        best = chosen.clone();
        for (int i = count - 1; i >= 0; i--) {
            undo(i);
        }
        limit = STEPS_FOR_ALL;
        if (branch(0)) {
            return;
        }
        long end = steps + STEPS_FOR_PARTS;
        for (int round = 0; steps < end; round++) {
            improve(subsetAround(round % count));
        }
    }

    /**
     * Returns a subset of components to optimize: the given component, some components that are connected to it or
     * share its cluster, and some random components.
     */
    private BitSet subsetAround(int first) {
        BitSet part = new BitSet();
        List<Integer> members = new ArrayList<>(List.of(first));
        part.set(first);
        while (members.size() < Math.min(PART, options.length)) {
            int next = relatedComponent(members.get(next(members.size())));
            if (!part.get(next)) {
                part.set(next);
                members.add(next);
            }
        }
        return part;
    }

    private int relatedComponent(int component) {
        List<Link> own = links.get(component);
        int way = next(4);
        if (way < 2 && !own.isEmpty()) {
            Link link = own.get(next(own.size()));
            return link.from() == component ? link.to() : link.from();
        }
        int cluster = options[component][best[component]].cluster();
        int other = next(options.length);
        while (way == 2 && options[other][best[other]].cluster() != cluster) {
            other = (other + 1) % options.length;
        }
        return other;
    }

    /** Returns the next number below the bound from a fixed pseudo-random sequence (Knuth's MMIX constants). */
    private int next(int bound) {
        random = random * 6364136223846793005L + 1442695040888963407L;
        return (int) ((random >>> 33) % bound);
    }

    private void improve(BitSet part) {
        long cost = 0;
        for (int i = 0; i < options.length; i++) {
            cost += part.get(i) ? 0 : choose(i, best[i]);
        }
        limit = steps + STEPS_FOR_ONE_PART;
        branch(cost);
        for (int i = options.length - 1; i >= 0; i--) {
            if (!part.get(i)) {
                undo(i);
            }
        }
    }

    /**
     * Branches on the unassigned component with the largest cost difference between its best and second-best option.
     * Returns whether all options were tried or pruned. The first option is tried even after the step limit, so that
     * every search reaches a solution.
     */
    private boolean branch(long cost) {
        long bound = cost;
        int next = OPEN;
        long maxRegret = -1;
        long leastOfNext = 0;
        for (int i = 0; i < options.length; i++) {
            if (chosen[i] != OPEN) {
                continue;
            }
            long least = PlacementCost.FORBIDDEN;
            long second = PlacementCost.FORBIDDEN;
            for (int o = 0; o < options[i].length; o++) {
                if (costs[i][o] < second && isPossible(i, o)) {
                    second = Math.max(least, costs[i][o]);
                    least = Math.min(least, costs[i][o]);
                }
            }
            steps += options[i].length;
            if (least == PlacementCost.FORBIDDEN) {
                return true;
            }
            bound += least;
            long regret = second == PlacementCost.FORBIDDEN ? second : second - least;
            if (regret > maxRegret) {
                next = i;
                maxRegret = regret;
                leastOfNext = least;
            }
        }
        if (bound >= bestCost) {
            return true;
        }
        if (next == OPEN) {
            best = chosen.clone();
            bestCost = cost;
            return true;
        }
        return tryOptions(next, cost, bound - leastOfNext);
    }

    private boolean tryOptions(int component, long cost, long boundOfOthers) {
        long[] own = costs[component];
        List<Integer> cheapestFirst = IntStream.range(0, own.length)
                .filter(o -> boundOfOthers + own[o] < bestCost && isPossible(component, o))
                .boxed()
                .sorted(Comparator.comparingLong(o -> own[o]))
                .toList();
        for (int option : cheapestFirst) {
            if (boundOfOthers + own[option] >= bestCost) {
                break;
            }
            boolean whole = branch(cost + choose(component, option));
            undo(component);
            if (!whole || steps > limit) {
                return false;
            }
        }
        return true;
    }

    private boolean isPossible(int component, int index) {
        PlacementOption option = options[component][index];
        if (conflictCounts[component][index] > 0 || !option.proper()) {
            return conflictCounts[component][index] == 0;
        }
        int version = versions[option.cluster()];
        if (Math.abs(checkedVersions[component][index]) != version) {
            BitSet colocated = inCluster[option.cluster()];
            colocated.set(component);
            checkedVersions[component][index] = capacityCheck.holds(option.cluster(), colocated) ? version : -version;
            colocated.clear(component);
        }
        return checkedVersions[component][index] > 0;
    }

    /** Assigns an option to a component, and returns the added cost. */
    private long choose(int component, int option) {
        chosen[component] = option;
        propagate(component, 1);
        return costs[component][option];
    }

    /** Undoes the last assignment. */
    private void undo(int component) {
        propagate(component, -1);
        chosen[component] = OPEN;
    }

    /**
     * Applies the effects of a component's option on capacity and on unassigned components. A negative {@code sign}
     * reverts these effects.
     */
    private void propagate(int component, int sign) {
        PlacementOption chosenOption = options[component][chosen[component]];
        steps++;
        if (chosenOption.proper()) {
            inCluster[chosenOption.cluster()].set(component, sign > 0);
            versions[chosenOption.cluster()]++;
        }
        for (Link link : links.get(component)) {
            boolean consumes = link.from() == component;
            int other = consumes ? link.to() : link.from();
            for (int o = 0; chosen[other] == OPEN && o < options[other].length; o++) {
                long cost = consumes
                        ? link.cost(chosenOption, options[other][o])
                        : link.cost(options[other][o], chosenOption);
                if (cost == PlacementCost.FORBIDDEN) {
                    conflictCounts[other][o] += sign;
                } else {
                    costs[other][o] += sign * cost;
                }
                steps++;
            }
        }
    }
}
