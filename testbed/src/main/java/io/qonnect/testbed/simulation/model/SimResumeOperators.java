package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.testbed.simulation.SimulatedFederation;

/** Simulates operators who run {@code qonnect resume} for some of the roll-outs that stall during the faults. */
public final class SimResumeOperators {
    private static final String RANDOM = "resumes";
    private final SimulatedFederation world;

    public SimResumeOperators(SimulatedFederation world) {
        this.world = world;
    }

    public void run() {
        if (!world.faults()) {
            return;
        }
        world.checker.reducer.decisions().forEach((app, decision) -> {
            Rollout rollout = decision.rollout();
            if (rollout != null && rollout.isStalled() && world.engine.chance(RANDOM, 0.3)) {
                SimPauseOperators.order(world, OperatorOrder.Kind.Resume, app, decision);
            }
        });
        world.engine.after(world.engine.span(RANDOM, 200, 2_000), RANDOM, this::run);
    }
}
