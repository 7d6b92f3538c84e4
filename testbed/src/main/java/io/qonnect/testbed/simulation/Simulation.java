package io.qonnect.testbed.simulation;

/**
 * Runs the simulation. A run is deterministic, single-threaded and independent of the wall clock. Any number of runs
 * can execute in parallel.
 */
public final class Simulation {
    private Simulation() {}

    /** Runs a simulation with the given random seed, in a federation of size {@link SimulationSizeLimits#small}. */
    public static SimulationOutcome run(long seed) {
        return run(SimulationOptions.draw(seed, SimulationSizeLimits.small));
    }

    /** Runs a simulation with the given options until it ends or an invariant is violated. */
    public static SimulationOutcome run(SimulationOptions options) {
        return new SimulatedFederation(options).run();
    }

    /**
     * Runs a simulation with the given options and traces every event.
     *
     * @param lines number of trace lines to keep
     */
    public static SimulationOutcome replay(SimulationOptions options, int lines) {
        SimulatedFederation world = new SimulatedFederation(options);
        world.engine.keepTrace(lines);
        return world.run();
    }
}
