package io.qonnect.testbed.simulation;

import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.simulation.invariants.InvariantChecker;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimLead;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The steps that the scenario {@code spread} adds after the faults, where the right outcome is known exactly: a bad
 * version, a restore into empty topics, and the return of a site that was offline for all of that.
 */
final class SpreadEpilogue {
    private static final String RANDOM = "epilogue";
    private final SimulatedFederation world;

    SpreadEpilogue(SimulatedFederation world) {
        this.world = world;
    }

    void run() {
        if (world.engine.chance(RANDOM, 0.3)) {
            world.converge(0);
            world.users.publishBadVersions();
            world.engine.after(
                    world.engine.span(RANDOM, 0, 4_000),
                    RANDOM,
                    () -> world.leads.stream().filter(SimLead::leads).forEach(SimLead::kill));
            world.engine.runUntil(world.engine.now() + 4_000 * DiscreteEventEngine.MS);
        }
        if (world.engine.chance(RANDOM, 0.2)) {
            world.converge(SimulatedFederation.CONVERGED_FOR);
            restore();
        }
        if (world.fleet.hasOfflineSite()) {
            world.converge(0);
            world.fleet.reconnect();
        }
    }

    /** Loses all that a backup does not hold, and checks that every workload is adopted where it runs. */
    private void restore() {
        world.count("restored");
        world.engine.trace(() -> "the topics are restored from a backup");
        Set<String> workloads = workloads();
        long changes = changes();
        // A stalled version gets its first wave again.
        boolean stalled = world.checker.reducer.decisions().values().stream()
                .map(Decision::rollout)
                .anyMatch(rollout -> rollout != null && rollout.isStalled());

        Map<String, SimKafkaTopics.Entry> baselines = world.log.tail(SimKafkaTopics.BASELINES);
        world.log.loseDerivedTopics(world.clusters.keySet(), world.fleet::isOffline);
        world.checker = new InvariantChecker(world);
        world.users.restore(baselines);
        world.score.startEmpty();
        world.leads.forEach(SimLead::kill);
        world.converge(0);

        InvariantViolation.unless(
                workloads.equals(workloads()),
                Invariant.Site,
                "%s ran before the restore, and %s after it",
                workloads,
                workloads());
        InvariantViolation.unless(
                stalled || changes == changes(),
                Invariant.Site,
                "the restore has changed %d workloads",
                changes() - changes);
    }

    private Set<String> workloads() {
        Set<String> workloads = new TreeSet<>();
        world.clusters
                .values()
                .forEach(cluster ->
                        cluster.objects.running.keySet().forEach(key -> workloads.add(key + "@" + cluster.name)));
        return workloads;
    }

    private long changes() {
        return world.clusters.values().stream()
                .mapToLong(cluster -> cluster.objects.changes())
                .sum();
    }
}
