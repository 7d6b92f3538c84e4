package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Deletes claims by mistake in about a third of the runs, and keeps clusters from starting pods. */
final class ObstacleInjector {
    static final String DELETED_IN_USE = "a claim was deleted while its pod ran";
    static final String DELETED_IN_PAUSE = "a claim was deleted while its component was stopped";
    static final String COPY_DELETED = "a copy was deleted during a move";

    /** For how long a component may be seen to fail in a destination before it must be on its way back. */
    private static final int MAX_FAILING_TICKS = 20;

    private final SimFederation federation;
    private final SimWorld world;
    private final boolean deletesClaims;

    private final Map<ComponentKey, Integer> failingTicks = new TreeMap<>();

    ObstacleInjector(SimFederation federation) {
        this.federation = federation;
        this.world = federation.world;
        this.deletesClaims = world.dice.chance(0.35);
        if (world.breaksStarts) {
            breakStarts(world.dice.oneOf(federation.clusters));
        }
    }

    private void breakStarts(SimDataMember cluster) {
        StartFault fault = world.dice.oneOf(List.of(StartFault.values()));
        world.log(cluster.name + " cannot start pods: " + fault);
        cluster.conditions.breakStarts(fault);
    }

    void act() {
        for (SimApplication application : federation.applications) {
            federation
                    .decision(application)
                    .ifPresent(decision -> decision.data().keySet().forEach(name -> act(application, name, decision)));
        }
    }

    private void act(SimApplication application, String name, Decision decision) {
        Transfer move = decision.transfer(name);
        WriteLedger ledger = application.ledger(name);
        checkReturn(application.key.component(name), decision);
        if (world.breaksStarts
                && move != null
                && !move.goesBack()
                && federation.cluster(move.destination()).conditions.startFault() == null
                && world.dice.chance(move.stopsComponent() ? 0.5 : 0.03)) {
            breakStarts(federation.cluster(move.destination()));
        }
        if (deletesClaims
                && !ledger.isGivenUp()
                && world.dice.chance(move == null ? 0.01 : move.stoppedAt() == null ? 0.04 : 0.2)) {
            List<SimComponent> sites = ledger.sites().stream()
                    .filter(site -> !site.volumes.isEmpty())
                    .toList();
            if (!sites.isEmpty()) {
                deleteClaim(world.dice.oneOf(sites), move);
            }
        }
    }

    private void deleteClaim(SimComponent site, @Nullable Transfer move) {
        SimVolume volume = world.dice.oneOf(List.copyOf(site.volumes.values()));
        boolean inSource = move != null && move.source().equals(site.cluster.name);
        if (volume.deleting) {
            return;
        } else if (site.hasPermit() && site.pods.writesTo(volume.name)) {
            volume.mistake = SimVolume.Mistake.WhileRunning;
            world.note(DELETED_IN_USE, volume.name + " of " + site);
        } else if (!site.hasPermit() && inSource) {
            volume.mistake = SimVolume.Mistake.WhileStopped;
            world.note(DELETED_IN_PAUSE, volume.name + " of " + site);
        } else if (move != null && volume.mark != null && site.cluster.name.equals(move.destination())) {
            volume.mistake = move.stoppedAt() == null ? SimVolume.Mistake.EarlyCopy : SimVolume.Mistake.WhileStopped;
            world.note(COPY_DELETED, volume.name + " of " + site);
        }
        volume.deleting = volume.mistake != null;
    }

    private void checkReturn(ComponentKey key, Decision decision) {
        Transfer move = decision.transfer(key.component());
        boolean shouldGoBack = move != null
                && move.hasCommitted()
                && !move.goesBack()
                && move.generation() == decision.generation()
                && federation.hasPresentLead()
                && federation.cluster(move.source()).isHeard()
                && federation.cluster(move.destination()).isHeard()
                && Objects.requireNonNull(federation
                                        .cluster(move.destination())
                                        .components
                                        .get(key))
                                .pods
                                .fault()
                        != null;
        int ticks = shouldGoBack ? failingTicks.getOrDefault(key, 0) + 1 : 0;
        failingTicks.put(key, ticks);
        InvariantViolation.unless(
                ticks <= MAX_FAILING_TICKS,
                Invariant.Liveness,
                "%s does not start in its destination, and does not go back",
                key);
    }
}
