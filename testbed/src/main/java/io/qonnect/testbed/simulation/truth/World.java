package io.qonnect.testbed.simulation.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Knows which components run in which clusters at the present moment of a {@link Scenario}, and how that loads the nodes. */
public final class World {
    private final Scenario scenario;
    /** The clusters that have pods of each component, oldest first. */
    private final Map<String, List<String>> hosts = new TreeMap<>();

    private final Map<String, TrueComponent> components = new TreeMap<>();
    private long second;

    /** The nodes of a pool, and what all its pods request. */
    public record PoolLoad(int nodes, double cores, double gibibytes) {}

    public World(Scenario scenario) {
        this.scenario = scenario;
        scenario.components().forEach(component -> components.put(component.key(), component));
    }

    public Scenario scenario() {
        return scenario;
    }

    public long second() {
        return second;
    }

    /** Sets the time. The pods of a cluster that is down end. */
    public void advanceTo(long time) {
        second = time;
        hosts.values().forEach(clusters -> clusters.removeIf(cluster -> scenario.isDown(cluster, time)));
    }

    public TrueComponent component(String key) {
        return Objects.requireNonNull(components.get(key), key);
    }

    /** Starts or stops the pods of a component in a cluster. */
    public void setRunning(TrueComponent component, String cluster, boolean runs) {
        List<String> clusters = hosts.computeIfAbsent(component.key(), key -> new ArrayList<>());
        if (!runs) {
            clusters.remove(cluster);
        } else if (!clusters.contains(cluster)) {
            clusters.add(cluster);
        }
    }

    /** Returns the clusters that run a component, oldest first. */
    public List<String> hosts(TrueComponent component) {
        return List.copyOf(hosts.getOrDefault(component.key(), List.of()));
    }

    public PoolLoad load(TrueCluster cluster, TruePool pool) {
        double cores = pool.otherCores().at(second);
        double gibibytes = cores;
        for (TrueComponent component : components.values()) {
            if (hosts(component).contains(cluster.name())
                    && cluster.poolOf(component).kind() == pool.kind()) {
                cores += component.podsAt(second) * component.podCores();
                gibibytes += component.podsAt(second) * component.podGibibytes();
            }
        }
        double full = Math.max(
                cores / cluster.node().cores(), gibibytes / cluster.node().gibibytes());
        return new PoolLoad(
                pool.grows() ? Math.max(pool.minNodes(), (int) Math.ceil(2 * full)) : pool.minNodes(),
                cores,
                gibibytes);
    }

    /** Returns the mean power of the nodes that are not tainted, without cooling. */
    public double wattsPerNode(TrueCluster cluster) {
        List<PoolLoad> loads = cluster.pools().stream()
                .filter(pool -> pool.kind() != TruePool.Kind.gpu)
                .map(pool -> load(cluster, pool))
                .toList();
        double busyCores = loads.stream().mapToDouble(PoolLoad::cores).sum()
                / loads.stream().mapToInt(PoolLoad::nodes).sum();
        return cluster.node().idleWatts() + busyCores * cluster.node().coreWatts();
    }
}
