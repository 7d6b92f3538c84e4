package io.qonnect.testbed.simulation.load;

import io.qonnect.testbed.mutant.SeedRunner;
import io.qonnect.testbed.mutant.SimulationFinding;
import io.qonnect.testbed.simulation.federation.SimulationSeeds;
import java.util.Optional;

/** Runs seeds of the {@link LoadSimulation} for the mutation tests, which load this class by name. */
public final class LoadSeeds implements SeedRunner {
    @Override
    public Optional<SimulationFinding> run(long seed) {
        return Optional.ofNullable(LoadSimulation.run(seed).failure()).map(SimulationSeeds::findingOf);
    }
}
