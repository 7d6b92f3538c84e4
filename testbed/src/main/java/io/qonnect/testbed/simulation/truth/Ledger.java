package io.qonnect.testbed.simulation.truth;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Counts what the applications of a {@link World} use, and what they would have used had each component stayed in its first cluster. */
public final class Ledger {
    private final World world;
    private final Map<String, String> firstClusters = new TreeMap<>();
    private final Map<String, Amounts> used = new TreeMap<>();
    private final Map<String, Amounts> staying = new TreeMap<>();

    public Ledger(World world) {
        this.world = world;
    }

    /** Counts the present state of the world for the given time. Every copy of a moving component counts. */
    public void count(long seconds) {
        List<TrueComponent> components = world.scenario().components();
        components.forEach(component -> world.hosts(component).stream()
                .findFirst()
                .ifPresent(cluster -> firstClusters.putIfAbsent(component.key(), cluster)));
        double hours = seconds / 3600.0;
        for (TrueComponent component : components) {
            used.merge(component.application(), perHour(component, world::hosts).times(hours), Amounts::plus);
            staying.merge(
                    component.application(),
                    perHour(component, this::hostsWithoutFollowing).times(hours),
                    Amounts::plus);
        }
    }

    public Amounts used(String application) {
        return used.getOrDefault(application, Amounts.ZERO);
    }

    /** Returns what an application would have used had it left its first clusters only while they were lost or drained. */
    public Amounts staying(String application) {
        return staying.getOrDefault(application, Amounts.ZERO);
    }

    private Amounts perHour(TrueComponent component, Function<TrueComponent, List<String>> hosts) {
        int pods = component.podsAt(world.second());
        Amounts sum = traffic(component, hosts);
        for (String host : hosts.apply(component)) {
            TrueCluster cluster = world.scenario().cluster(host);
            sum = sum.plus(cluster.perHour(
                    pods * component.podCores(),
                    pods * component.podGibibytes(),
                    cluster.poolOf(component),
                    world.second()));
        }
        return sum;
    }

    /** Returns the traffic of a component's calls. The older copy of a moving component has the traffic. */
    private Amounts traffic(TrueComponent caller, Function<TrueComponent, List<String>> hosts) {
        TrueComponent.Calls calls = caller.calls();
        if (calls == null) {
            return Amounts.ZERO;
        }
        List<String> callers = hosts.apply(caller);
        TrueComponent target = world.component(caller.keyOf(calls.target()));
        List<String> targets = hosts.apply(target);
        boolean asleep = caller.podsAt(world.second()) == 0 || target.podsAt(world.second()) == 0;
        if (asleep || callers.isEmpty() || targets.isEmpty() || callers.get(0).equals(targets.get(0))) {
            return Amounts.ZERO;
        }
        Scenario scenario = world.scenario();
        double euros = calls.requests() * scenario.cluster(callers.get(0)).egressPrice()
                + calls.responses() * scenario.cluster(targets.get(0)).egressPrice();
        return new Amounts(euros, 0, 0, calls.requests() + calls.responses());
    }

    private List<String> hostsWithoutFollowing(TrueComponent component) {
        String first = firstClusters.get(component.key());
        Scenario scenario = world.scenario();
        return first == null || scenario.isDown(first, world.second()) || scenario.isDrained(first, world.second())
                ? world.hosts(component).stream().limit(1).toList()
                : List.of(first);
    }
}
