package io.qonnect.testbed.mutant;

import java.util.Optional;

/**
 * Runs simulation seeds. The implementation is loaded anew for each mutant; only this interface and {@link SimulationFinding} are
 * shared between the class loaders.
 */
public interface SeedRunner {
    /** Runs one simulation with the given random seed, and returns its failure; empty if the run passed. */
    Optional<SimulationFinding> run(long seed);
}
