package io.qonnect.testbed.simulation.operators;

import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.central.SimDecisionLog;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Simulates {@code qonnect backup} and {@code qonnect restore}. The backup is taken when the object is created. */
public final class SimBackup {
    private final SimEnvironment world;
    private final Map<String, SimKafkaTopics.Entry> baselines;
    private final Map<AppKey, Decision> decisions;
    private final SimUsers users;
    private final SimFleet fleet;

    public SimBackup(SimEnvironment world, SimUsers users, SimFleet fleet, SimDecisionLog decisionLog) {
        this.world = world;
        this.users = users;
        this.fleet = fleet;
        baselines = world.log.tail(SimKafkaTopics.BASELINES);
        decisions = Map.copyOf(decisionLog.reducer().decisions());
    }

    /** Publishes the baselines and wishes under new generations, as {@code qonnect restore} does. */
    public void restore() {
        for (AppKey app : users.apps()) {
            Wish wish = Objects.requireNonNull(users.wishes.get(app));
            SimKafkaTopics.Entry entry = baselines.get(app.toString());
            if (entry != null
                    && entry.value() instanceof Wish baseline
                    && !wish.deleted()
                    && baseline.generation() != wish.generation()) {
                Wish restored = baseline.withGeneration(users.nextGeneration())
                        .withInterrupted(progressOf(Objects.requireNonNull(decisions.get(app))));
                users.remember(restored);
                world.log.append(SimKafkaTopics.BASELINES, app.toString(), restored);
            }
            users.publish(wish.withGeneration(users.nextGeneration()));
        }
    }

    /** Returns what a backup and the connected agents say about a roll-out. */
    private InterruptedRollout progressOf(Decision decision) {
        Rollout rollout = Objects.requireNonNull(decision.rollout());
        return new InterruptedRollout(
                InterruptedRollout.State.valueOf(rollout.state().name()),
                rollout.wave(),
                rollout.message(),
                decision.copies().stream()
                        .filter(copy -> copy.generation() == rollout.generation() && !fleet.isOffline(copy.cluster()))
                        .collect(Collectors.groupingBy(
                                Copy::component, Collectors.mapping(Copy::cluster, Collectors.toList()))));
    }
}
