package io.qonnect.planner.connectivity;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The pairs of clusters between which the calls of an application would not arrive. A pair is checked only if both
 * clusters have a driver: other clusters may be connected by means that QONNECT does not know. Only calls by name that
 * the spec lists under {@code connectivity} count, because other calls may never be made.
 */
public final class UnreachableClusterPairs {
    private static final UnreachableClusterPairs NONE = new UnreachableClusterPairs(Map.of(), Set.of());

    private final Map<Pair, String> reasons;
    private final Set<Pair> calls;

    /** A caller and what it calls: two clusters, or a component and a Service. */
    private record Pair(String from, String to) {}

    private UnreachableClusterPairs(Map<Pair, String> reasons, Set<Pair> calls) {
        this.reasons = reasons;
        this.calls = calls;
    }

    /** Finds the missing network paths among all clusters that the components are in or may move to. */
    public static UnreachableClusterPairs of(ApplicationSpec spec, Collection<ClusterNetwork> clusters) {

        Map<Pair, String> reasons = new HashMap<>();
        for (ClusterNetwork from : clusters) {
            for (ClusterNetwork to : clusters) {
                if (lacksPath(from, to)) {
                    reasons.put(new Pair(from.cluster(), to.cluster()), ConnectivityDrivers.whyNoPath(from, to));
                }
            }
        }
        Set<Pair> calls = reasons.isEmpty() ? Set.of() : callsByName(spec);
        return calls.isEmpty() ? NONE : new UnreachableClusterPairs(reasons, calls);
    }

    /** Whether two clusters have drivers, and no path for calls from one to the other. */
    public static boolean lacksPath(ClusterNetwork from, ClusterNetwork to) {
        return from.driver() != ConnectivityDriverType.VALUES
                && to.driver() != ConnectivityDriverType.VALUES
                && ConnectivityDrivers.pathBetween(from, to).isEmpty();
    }

    /** Whether a declared call needs a path, because the caller uses the name of the Service. */
    public static boolean isCalledByName(CallGraph graph, String caller, Dependency dependency) {
        return graph.service(dependency.service())
                .filter(service -> !service.isAlias() && graph.calls(caller, service))
                .isPresent();
    }

    /**
     * Returns these pairs with further names.
     *
     * @param groups names that stand for several clusters, of which a caller must reach one
     * @param callers names that stand for a calling component
     */
    public UnreachableClusterPairs withNames(Map<String, List<String>> groups, Map<String, String> callers) {
        Map<Pair, String> moreReasons = new HashMap<>(reasons);
        reasons.forEach((pair, why) -> groups.forEach((group, clusters) -> {
            if (clusters.get(0).equals(pair.to())
                    && clusters.stream().allMatch(to -> between(pair.from(), to) != null)) {
                moreReasons.put(new Pair(pair.from(), group), why);
            }
        }));
        Set<Pair> moreCalls = new HashSet<>(calls);
        callers.forEach((name, component) -> calls.stream()
                .filter(call -> call.from().equals(component))
                .forEach(call -> moreCalls.add(new Pair(name, call.to()))));
        return new UnreachableClusterPairs(moreReasons, moreCalls);
    }

    private static Set<Pair> callsByName(ApplicationSpec spec) {
        CallGraph graph = new CallGraph(spec);
        Set<Pair> calls = new HashSet<>();
        for (ComponentSpec consumer : spec.components()) {
            consumer.connectivity().stream()
                    .filter(dependency -> isCalledByName(graph, consumer.name(), dependency))
                    .forEach(dependency -> calls.add(new Pair(consumer.name(), dependency.service())));
        }
        return calls;
    }

    /** Returns whether no placement is ruled out by a missing network path. */
    public boolean isEmpty() {
        return calls.isEmpty();
    }

    /**
     * Whether the component {@code consumer} and the dependency that it calls must avoid the pairs of clusters that
     * have no network path.
     */
    public boolean affects(String consumer, Dependency dependency) {
        return calls.contains(new Pair(consumer, dependency.service()));
    }

    /** Returns why calls from one cluster do not reach another; null = no known obstacle. */
    public @Nullable String between(String from, String to) {
        return reasons.get(new Pair(from, to));
    }
}
