package io.qonnect.testbed.simulation.cluster;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The member clusters of a run, in the order of their names. */
public final class SimClusters {
    private final Map<String, SimMemberCluster> byName = new TreeMap<>();

    public void add(SimMemberCluster cluster) {
        byName.put(cluster.name, cluster);
    }

    public SimMemberCluster get(String name) {
        return Objects.requireNonNull(byName.get(name), name);
    }

    public Collection<SimMemberCluster> all() {
        return byName.values();
    }
}
