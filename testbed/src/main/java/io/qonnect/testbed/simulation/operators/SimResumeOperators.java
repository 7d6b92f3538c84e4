package io.qonnect.testbed.simulation.operators;

import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.testbed.simulation.central.SimDecisionLog;
import io.qonnect.testbed.simulation.model.SimEnvironment;

/** Simulates operators who run {@code qonnect resume} for some of the roll-outs that stall during the faults. */
public final class SimResumeOperators {
    private static final String RANDOM = "resumes";
    private final SimEnvironment world;
    private final SimDecisionLog decisionLog;

    public SimResumeOperators(SimEnvironment world, SimDecisionLog decisionLog) {
        this.world = world;
        this.decisionLog = decisionLog;
    }

    public void run() {
        if (!world.faults()) {
            return;
        }
        decisionLog.reducer().decisions().forEach((app, decision) -> {
            Rollout rollout = decision.rollout();
            if (rollout != null && rollout.isStalled() && world.engine.chance(RANDOM, 0.3)) {
                SimPauseOperators.order(world, OperatorOrder.Kind.Resume, app, decision);
            }
        });
        world.engine.after(world.engine.span(RANDOM, 200, 2_000), RANDOM, this::run);
    }
}
