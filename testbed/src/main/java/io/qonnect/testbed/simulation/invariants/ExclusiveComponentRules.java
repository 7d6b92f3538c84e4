package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Checks that a component with {@code fencing: Strict} never has pods in two clusters. Terminating pods count too. */
final class ExclusiveComponentRules {
    /** Number of running or terminating pods by component and cluster, to detect a component in two clusters. */
    private final Map<ComponentKey, Map<String, Integer>> pods = new HashMap<>();

    void start(ComponentKey component, String cluster) {
        Map<String, Integer> where = pods.computeIfAbsent(component, c -> new TreeMap<>());
        where.merge(cluster, 1, Integer::sum);
        InvariantViolation.unless(
                where.size() == 1,
                Invariant.S7,
                "%s starts in %s, and has pods in %s",
                component,
                cluster,
                where.keySet());
    }

    void gone(ComponentKey component, String cluster) {
        pods.getOrDefault(component, new TreeMap<>()).computeIfPresent(cluster, (c, n) -> n == 1 ? null : n - 1);
    }
}
