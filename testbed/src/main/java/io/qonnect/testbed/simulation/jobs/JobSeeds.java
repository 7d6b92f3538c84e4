package io.qonnect.testbed.simulation.jobs;

import io.qonnect.testbed.mutant.SeedRunner;
import io.qonnect.testbed.mutant.SimulationFinding;
import io.qonnect.testbed.simulation.federation.SimulationSeeds;
import java.util.Optional;

/** Runs seeds of the {@link JobSimulation} for the mutation tests, which load this class by name. */
public final class JobSeeds implements SeedRunner {
    @Override
    public Optional<SimulationFinding> run(long seed) {
        return Optional.ofNullable(JobSimulation.run(seed).failure()).map(SimulationSeeds::findingOf);
    }
}
