package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.SimulatedFederation;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Simulates operators who pause applications for a while, and end every pause when the faults have ended. */
public final class SimPauseOperators {

    private static final String RANDOM = "pauses";

    private final SimulatedFederation world;
    private final DiscreteEventEngine engine;

    /** The time until which operators want each application to be paused. */
    private final Map<AppKey, Long> pausedUntil = new TreeMap<>();

    public SimPauseOperators(SimulatedFederation world) {
        this.world = world;
        this.engine = world.engine;
    }

    /** Orders a pause now and then, and repeats each order until the newest decision agrees with it. */
    public void run() {
        for (AppKey app : world.users.apps()) {
            if (world.faults() && engine.chance(RANDOM, 0.05)) {
                pausedUntil.put(app, engine.now() + engine.span(RANDOM, 500, 8_000));
            }
            boolean wanted = world.faults() && engine.now() < pausedUntil.getOrDefault(app, 0L);
            world.checker
                    .reducer
                    .decision(app)
                    .filter(decision -> !decision.deleted() && wanted != (decision.pause() != null))
                    .ifPresent(decision -> order(
                            world, wanted ? OperatorOrder.Kind.Pause : OperatorOrder.Kind.Unpause, app, decision));
        }
        engine.after(engine.span(RANDOM, 200, 1_000), RANDOM, this::run);
    }

    static void order(SimulatedFederation world, OperatorOrder.Kind kind, AppKey app, Decision seen) {
        DiscreteEventEngine engine = world.engine;
        engine.trace(
                () -> "order " + kind + " of " + app + " at " + seen.stamp().text());
        world.log.append(
                SimKafkaTopics.ORDERS,
                app + "/" + engine.now(),
                new OperatorOrder(kind, app, seen.stamp(), Instant.EPOCH.plusNanos(engine.now())));
    }

    /** Returns the input that a lead makes of an order. */
    static LeadInput input(OperatorOrder order) {
        if (order.kind() == OperatorOrder.Kind.Resume) {
            return new LeadInput.ResumeRequested(order.application(), order.seen());
        }
        return new LeadInput.PauseRequested(
                Objects.requireNonNull(order.application()),
                Objects.requireNonNull(order.seen()),
                order.kind() == OperatorOrder.Kind.Pause ? new Pause(order.at(), null) : null);
    }
}
