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
        List<ClusterNetwork> linked = clusters.stream()
                .filter(cluster -> cluster.driver() != ConnectivityDriverType.VALUES)
                .toList();
        Map<Pair, String> reasons = new HashMap<>();
        for (ClusterNetwork from : linked) {
            for (ClusterNetwork to : linked) {
                if (ConnectivityDrivers.pathBetween(from, to).isEmpty()) {
                    reasons.put(new Pair(from.cluster(), to.cluster()), ConnectivityDrivers.whyNoPath(from, to));
                }
            }
        }
        Set<Pair> calls = reasons.isEmpty() ? Set.of() : callsByName(spec);
        return calls.isEmpty() ? NONE : new UnreachableClusterPairs(reasons, calls);
    }

    private static Set<Pair> callsByName(ApplicationSpec spec) {
        CallGraph graph = new CallGraph(spec);
        Set<Pair> calls = new HashSet<>();
        for (ComponentSpec consumer : spec.components()) {
            consumer.connectivity().stream()
                    .flatMap(dependency -> graph.service(dependency.service()).stream())
                    .filter(service -> !service.isAlias() && graph.calls(consumer.name(), service))
                    .forEach(service -> calls.add(new Pair(consumer.name(), service.name())));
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
