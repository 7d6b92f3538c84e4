package io.qonnect.testbed.simulation.operators;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.central.SimDecisionLog;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Simulates operators who pause applications for a while, and end every pause when the faults have ended. */
public final class SimPauseOperators {

    private static final String RANDOM = "pauses";

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SimUsers users;
    private final SimDecisionLog decisionLog;

    /** The time until which operators want each application to be paused. */
    private final Map<AppKey, Long> pausedUntil = new TreeMap<>();

    public SimPauseOperators(SimEnvironment world, SimUsers users, SimDecisionLog decisionLog) {
        this.world = world;
        this.users = users;
        this.decisionLog = decisionLog;
        this.engine = world.engine;
    }

    /** Orders a pause now and then, and repeats each order until the newest decision agrees with it. */
    public void run() {
        for (AppKey app : users.apps()) {
            if (world.faults() && engine.chance(RANDOM, 0.05)) {
                pausedUntil.put(app, engine.now() + engine.span(RANDOM, 500, 8_000));
            }
            boolean wanted = world.faults() && engine.now() < pausedUntil.getOrDefault(app, 0L);
            decisionLog
                    .reducer()
                    .decision(app)
                    .filter(decision -> !decision.deleted() && wanted != (decision.pause() != null))
                    .ifPresent(decision -> order(
                            world, wanted ? OperatorOrder.Kind.Pause : OperatorOrder.Kind.Unpause, app, decision));
        }
        engine.after(engine.span(RANDOM, 200, 1_000), RANDOM, this::run);
    }

    static void order(SimEnvironment world, OperatorOrder.Kind kind, AppKey app, Decision seen) {
        DiscreteEventEngine engine = world.engine;
        engine.trace(
                () -> "order " + kind + " of " + app + " at " + seen.stamp().text());
        world.log.append(
                SimKafkaTopics.ORDERS,
                app + "/" + engine.now(),
                new OperatorOrder(kind, app, seen.stamp(), Instant.EPOCH.plusNanos(engine.now()), null, null));
    }
}
