package io.qonnect.testbed.simulation;

import io.qonnect.testbed.mutant.SeedRunner;
import io.qonnect.testbed.mutant.SimulationFinding;
import java.util.Optional;

/** Runs seeds of the scenario {@code spread} for the mutation tests, which load this class by name. */
public final class SpreadSeeds implements SeedRunner {
    @Override
    public Optional<SimulationFinding> run(long seed) {
        return SimulationSeeds.findingOf(Simulation.run(SimulationOptions.drawSpread(seed)));
    }
}
