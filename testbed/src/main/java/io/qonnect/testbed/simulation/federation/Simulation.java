package io.qonnect.testbed.simulation.federation;

import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.SimulationOutcome;
import io.qonnect.testbed.simulation.SimulationSizeLimits;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.operators.SimPauseOperators;
import io.qonnect.testbed.simulation.operators.SimResumeOperators;
import java.time.Duration;

/**
 * Runs the simulation. A run is deterministic, single-threaded and independent of the wall clock. Any number of runs
 * can execute in parallel.
 */
public final class Simulation {

    /**
     * Delay between the end of the faults and the publication of each application's final version. The delay lets all
     * clusters reconnect first.
     */
    private static final long SETTLING_TIME = 2_000 * DiscreteEventEngine.MS;

    private final SimulatedFederation federation;
    private final SimEnvironment world;
    private final ConvergenceWaiter convergence;

    private Simulation(SimulatedFederation federation) {
        this.federation = federation;
        this.world = federation.world;
        this.convergence = new ConvergenceWaiter(federation);
    }

    /** Runs a simulation with the given random seed, in a federation of size {@link SimulationSizeLimits#small}. */
    public static SimulationOutcome run(long seed) {
        return run(SimulationOptions.draw(seed, SimulationSizeLimits.small));
    }

    /** Runs a simulation with the given options until it ends or an invariant is violated. */
    public static SimulationOutcome run(SimulationOptions options) {
        return run(new SimEnvironment(options));
    }

    static SimulationOutcome run(SimEnvironment world) {
        return new Simulation(new SimulatedFederation(world)).outcome();
    }

    /**
     * Runs a simulation with the given options and traces every event.
     *
     * @param lines number of trace lines to keep
     */
    public static SimulationOutcome replay(SimulationOptions options, int lines) {
        SimulatedFederation federation = new SimulatedFederation(new SimEnvironment(options));
        federation.world.engine.keepTrace(lines);
        return new Simulation(federation).outcome();
    }

    /** Runs all phases to the end or to the first violation. */
    private SimulationOutcome outcome() {
        InvariantViolation violation = null;
        RuntimeException defect = null;
        try {
            phases();
        } catch (InvariantViolation found) {
            violation = found;
        } catch (RuntimeException thrown) {
            defect = thrown;
        }
        return new SimulationOutcome(
                world.options,
                world.engine.hash(),
                world.engine.events(),
                Duration.ofNanos(world.engine.elapsed()),
                convergence.converged(),
                world.counts(),
                violation,
                defect,
                world.engine.trace());
    }

    /**
     * Runs the three phases. In the first phase, users publish applications while faults are injected. In the second,
     * all faults end and each application gets a final version. In the third, all topics are read again.
     */
    private void phases() {
        federation.assess.start();
        federation.score.start();
        if (world.hasReadings) {
            federation.sources.start();
        }
        if (world.options.has(Feature.Holds)) {
            new SimPauseOperators(world, federation.users, federation.decisionLog).run();
        }
        if (world.spread) {
            federation.fleet.start();
            new SimResumeOperators(world, federation.decisionLog).run();
        }
        new TopicCompactor(federation).compact();
        federation.users.runNextOperation();
        federation.users.republishWishes();
        new FaultInjector(federation).injectNextFault();
        world.engine.runUntil(world.engine.now()
                + Duration.ofSeconds(world.options.faultySeconds()).toNanos());
        world.endFaults();
        federation.clusters.all().stream()
                .filter(cluster -> !federation.fleet.isOffline(cluster.name))
                .forEach(SimMemberCluster::heal);
        federation.operators.settle();
        world.engine.runUntil(world.engine.now() + SETTLING_TIME);
        federation.users.publishFinalVersions();
        if (world.spread) {
            new SpreadEpilogue(federation, convergence).run();
        }
        convergence.converge(ConvergenceWaiter.CONVERGED_FOR);
        new ReplayChecker(federation).run();
    }
}
