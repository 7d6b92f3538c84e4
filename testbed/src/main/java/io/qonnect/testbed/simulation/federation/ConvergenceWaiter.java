package io.qonnect.testbed.simulation.federation;

import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets simulated time pass until a federation has converged. */
final class ConvergenceWaiter {
    private static final long CHECK_EVERY = 1_000 * DiscreteEventEngine.MS;
    /**
     * How long the system must stay converged before the run stops watching it. Longer than the start deadline and
     * the cooldown between moves, so that a move that waits for either is noticed.
     */
    static final long CONVERGED_FOR = 8_000 * DiscreteEventEngine.MS;

    private final SimulatedFederation federation;
    private final SimEnvironment world;
    private @Nullable Duration converged;

    ConvergenceWaiter(SimulatedFederation federation) {
        this.federation = federation;
        this.world = federation.world;
    }

    /**
     * Runs the simulation until the federation has stayed converged for the given time. Throws if that period
     * has not begun by the time limit; it may end after the limit.
     */
    void converge(long nanos) {
        long faultsEndedAt = world.engine.now();
        long end =
                faultsEndedAt + Duration.ofSeconds(world.options.calmSeconds()).toNanos();
        long since = -1;
        List<String> missing = ConvergenceChecker.missing(federation);
        while (since < 0 ? world.engine.now() < end : world.engine.now() - since < nanos) {
            world.engine.runUntil(world.engine.now() + CHECK_EVERY);
            missing = ConvergenceChecker.missing(federation);
            since = !missing.isEmpty() ? -1 : since < 0 ? world.engine.now() : since;
        }
        converged = since < 0 ? null : Duration.ofNanos(since - faultsEndedAt);
        InvariantViolation.unless(
                missing.isEmpty(),
                Invariant.Liveness,
                "%d s after the last wish: %s",
                world.options.calmSeconds(),
                String.join("; ", missing));
    }

    /** Returns how long the last convergence took; null = there was none. */
    @Nullable
    Duration converged() {
        return converged;
    }
}
