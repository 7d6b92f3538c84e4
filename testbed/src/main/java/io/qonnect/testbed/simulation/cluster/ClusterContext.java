package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.function.Consumer;

/**
 * What the parts of one member cluster share.
 *
 * @param reporter makes the cluster's agent send the present state of a component
 */
record ClusterContext(String name, SimUsers users, ClusterObserver observer, Consumer<ComponentKey> reporter) {
    void reportComponent(ComponentKey key) {
        reporter.accept(key);
    }
}
