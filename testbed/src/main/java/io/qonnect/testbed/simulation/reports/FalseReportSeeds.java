package io.qonnect.testbed.simulation.reports;

import io.qonnect.testbed.mutant.SeedRunner;
import io.qonnect.testbed.mutant.SimulationFinding;
import io.qonnect.testbed.simulation.federation.SimulationSeeds;
import java.util.Optional;

/** Runs seeds of the {@link FalseReportSimulation} for the mutation tests, which load this class by name. */
public final class FalseReportSeeds implements SeedRunner {
    @Override
    public Optional<SimulationFinding> run(long seed) {
        return Optional.ofNullable(FalseReportSimulation.run(seed).failure()).map(SimulationSeeds::findingOf);
    }
}
