package io.qonnect.testbed.simulation.federation;

import io.qonnect.testbed.mutant.SeedRunner;
import io.qonnect.testbed.mutant.SimulationFinding;
import io.qonnect.testbed.simulation.SimulationOptions;
import java.util.Optional;

/** Runs seeds of the scenario {@code spread} for the mutation tests, which load this class by name. */
public final class SpreadSeeds implements SeedRunner {
    @Override
    public Optional<SimulationFinding> run(long seed) {
        return SimulationSeeds.findingOf(Simulation.run(SimulationOptions.drawSpread(seed)));
    }
}
