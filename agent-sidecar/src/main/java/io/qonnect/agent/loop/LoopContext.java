package io.qonnect.agent.loop;

import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.KeyRanges;
import java.time.Clock;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Consumer;

/**
 * The state and services that the controllers of the event loop share. Workers may use only the reconciler, the
 * executor and the clock.
 *
 * @param reporter reports the state of a component, if the state has changed
 */
record LoopContext(
        ComponentReconciler reconciler,
        AgentTaskExecutor tasks,
        Clock clock,
        ObservedCluster observed,
        InventoryCache inventories,
        NavigableMap<ComponentKey, ComponentState> components,
        Consumer<ComponentKey> reporter) {
    ComponentState state(ComponentKey key) {
        return components.computeIfAbsent(key, none -> new ComponentState());
    }

    Map<ComponentKey, ComponentState> componentsIn(String namespace) {
        return KeyRanges.componentsIn(namespace, components);
    }

    void recheck(ComponentKey key) {
        reporter.accept(key);
    }
}
