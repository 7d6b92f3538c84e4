package io.qonnect.testbed.simulation.federation;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.operators.SimBackup;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The steps that the scenario {@code spread} adds after the faults, where the right outcome is known exactly: the loss of a provider while no lead acts, a bad version, a restore into empty topics, and the return of a site that was offline for all of that. */
final class SpreadEpilogue {
    private static final String RANDOM = "epilogue";
    private static final String OUTAGE = "outage";
    private static final long OUTAGE_NANOS = 6_500 * DiscreteEventEngine.MS;

    private final SimulatedFederation federation;
    private final SimEnvironment world;
    private final ConvergenceWaiter convergence;

    SpreadEpilogue(SimulatedFederation federation, ConvergenceWaiter convergence) {
        this.federation = federation;
        this.world = federation.world;
        this.convergence = convergence;
    }

    void run() {
        if (world.linked && world.engine.chance(OUTAGE, 0.2)) {
            convergence.converge(0);
            loseProviderWithoutLead();
        }
        if (world.engine.chance(RANDOM, 0.3)) {
            convergence.converge(0);
            federation.users.publishBadVersions();
            world.engine.after(
                    world.engine.span(RANDOM, 0, 4_000),
                    RANDOM,
                    () -> federation.leads.stream().filter(SimLead::leads).forEach(SimLead::kill));
            world.engine.runUntil(world.engine.now() + 4_000 * DiscreteEventEngine.MS);
        }
        if (world.engine.chance(RANDOM, 0.2)) {
            convergence.converge(ConvergenceWaiter.CONVERGED_FOR);
            restore();
        }
        if (federation.fleet.hasOfflineSite()) {
            convergence.converge(0);
            federation.fleet.reconnect();
        }
    }

    /** Cuts off the cluster of a second slot while no lead acts, so that only the callers' agents can send its calls elsewhere. */
    private void loseProviderWithoutLead() {
        copies().values().stream()
                .filter(copy -> copy.slotId() != null && !copy.slot().isSite())
                .findFirst()
                .ifPresent(copy -> {
                    federation.leads.forEach(lead -> lead.pause(OUTAGE_NANOS));
                    federation.clusters.get(copy.cluster()).cut(OUTAGE_NANOS);
                    world.engine.runUntil(world.engine.now() + OUTAGE_NANOS);
                });
    }

    /** Loses all that a backup does not hold, and checks that every workload is adopted where it runs. */
    private void restore() {
        world.count("restored");
        world.engine.trace(() -> "the topics are restored from a backup");
        Map<String, Copy> before = copies();
        Map<String, Long> changes = changes();
        // A copy that has failed is tried again, and a roll-out no longer waits for the offline site.
        boolean unfinished = federation.decisionLog.reducer().decisions().values().stream()
                .map(Decision::rollout)
                .anyMatch(rollout -> rollout != null
                        && rollout.state() != Rollout.State.Complete
                        && rollout.state() != Rollout.State.RolledBack);

        Set<String> withoutVersion = clustersWithUnstoredVersion();
        SimBackup backup = new SimBackup(world, federation.users, federation.fleet, federation.decisionLog);
        world.loseDerivedTopics(federation.fleet::isOffline);
        federation.decisionLog.resetChecks();
        backup.restore();
        federation.score.startEmpty();
        federation.leads.forEach(SimLead::kill);
        federation.clusters.all().stream()
                .filter(cluster -> federation.fleet.isOffline(cluster.name))
                .forEach(SimMemberCluster::restartAgent);
        convergence.converge(0);

        Map<String, Copy> after = copies();
        before.forEach((place, old) -> {
            Copy now = after.get(place);
            InvariantViolation.unless(
                    now != null || (unfinished && !old.slot().isSite()),
                    Invariant.Site,
                    "the restore has stopped %s",
                    place);
            if (now == null || withoutVersion.contains(old.cluster())) {
                changes.remove(old.cluster());
            }
        });
        InvariantViolation.unless(
                unfinished || changes().entrySet().containsAll(changes.entrySet()),
                Invariant.Site,
                "the restore has restarted pods: the changes by cluster went from %s to %s",
                changes,
                changes());
    }

    /** Returns the clusters with a copy that the newest wish rules out and that has kept an earlier version, which no backup has. */
    private Set<String> clustersWithUnstoredVersion() {
        return federation.decisionLog.reducer().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream().filter(copy -> isUnstored(decision, copy)))
                .map(Copy::cluster)
                .collect(Collectors.toSet());
    }

    private static boolean isUnstored(Decision decision, Copy copy) {
        Rollout rollout = decision.rollout();
        boolean hasBaseline = rollout != null
                && rollout.components().contains(copy.component())
                && Objects.equals(rollout.baseline(), copy.generation());
        return decision.pending(copy.slot()) != null && copy.generation() != decision.generation() && !hasBaseline;
    }

    /** Returns the copies in connected clusters, by component and cluster. */
    private Map<String, Copy> copies() {
        Map<String, Copy> copies = new TreeMap<>();
        federation
                .decisionLog
                .reducer()
                .decisions()
                .forEach((app, decision) -> decision.copies().stream()
                        .filter(copy -> !federation.fleet.isOffline(copy.cluster()))
                        .forEach(copy -> copies.put(app.component(copy.component()) + " in " + copy.cluster(), copy)));
        return copies;
    }

    private Map<String, Long> changes() {
        Map<String, Long> changes = new TreeMap<>();
        federation.clusters.all().forEach(cluster -> changes.put(cluster.name, cluster.objects.changes()));
        return changes;
    }
}
