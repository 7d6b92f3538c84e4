package io.qonnect.testbed.simulation.federation;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Restarts every process after convergence and checks that reading every topic again from the first available record
 * changes nothing. Lead replicas and Streams tasks lose their progress; agents keep the state that is stored in their
 * cluster.
 */
final class ReplayChecker {
    private static final long STEP = 500 * DiscreteEventEngine.MS;

    /**
     * Longest time to wait for a leader. An election can take long, because a restored etcd at first grants epochs that
     * are too low.
     */
    private static final long MAX_ELECTION_NANOS = 40_000 * DiscreteEventEngine.MS;

    /** Additional time to run once there is a leader. */
    private static final long SETTLING_TIME = 3_000 * DiscreteEventEngine.MS;

    private final SimulatedFederation federation;
    private final DiscreteEventEngine engine;

    ReplayChecker(SimulatedFederation federation) {
        this.federation = federation;
        this.engine = federation.world.engine;
    }

    void run() {
        // first wait for API writes that are still in flight, so that their changes are not attributed to the replay
        federation.clusters.all().stream()
                .mapToLong(cluster -> cluster.exclusives.lastLateWrite() + SETTLING_TIME)
                .filter(arrived -> arrived > engine.now())
                .max()
                .ifPresent(engine::runUntil);
        engine.trace(() -> "everything starts again and reads all topics");
        Map<AppKey, Decision> before =
                new TreeMap<>(federation.decisionLog.reducer().decisions());
        long changes = changes();
        federation.leads.forEach(SimLead::kill);
        federation.clusters.all().forEach(SimMemberCluster::restartAgent);
        federation.assess.replay();
        federation.score.replay();
        long end = engine.now() + MAX_ELECTION_NANOS;
        while (engine.now() < end && federation.leads.stream().noneMatch(SimLead::leads)) {
            engine.runUntil(engine.now() + STEP);
        }
        InvariantViolation.unless(
                federation.leads.stream().anyMatch(SimLead::leads),
                Invariant.Liveness,
                "nobody leads %d s after all leads started again",
                MAX_ELECTION_NANOS / 1_000_000_000);
        engine.runUntil(engine.now() + SETTLING_TIME);
        Map<AppKey, Decision> after = federation.decisionLog.reducer().decisions();
        InvariantViolation.unless(
                before.keySet().equals(after.keySet()),
                Invariant.S3,
                "there were %s; after all topics were read again there are %s",
                before.keySet(),
                after.keySet());
        before.forEach((app, decision) -> same(app, decision, Objects.requireNonNull(after.get(app))));
        InvariantViolation.unless(
                changes == changes(),
                Invariant.S3,
                "%d objects were changed as all topics were read again",
                changes() - changes);
    }

    private static void same(AppKey app, Decision before, Decision after) {
        boolean same = before.generation() == after.generation()
                && before.copies().equals(after.copies())
                && before.choices().equals(after.choices())
                && before.pending().equals(after.pending())
                && Objects.equals(before.pause(), after.pause());
        InvariantViolation.unless(
                same,
                Invariant.S3,
                "%s was decided anew as all topics were read again: %s instead of %s",
                app,
                after.copies(),
                before.copies());
    }

    private long changes() {
        return federation.clusters.all().stream()
                .mapToLong(c -> c.objects.changes())
                .sum();
    }
}
