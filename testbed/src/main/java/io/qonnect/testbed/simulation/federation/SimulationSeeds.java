package io.qonnect.testbed.simulation.federation;

import io.qonnect.testbed.mutant.SeedRunner;
import io.qonnect.testbed.mutant.SimulationFinding;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.SimulationOutcome;
import java.util.Optional;

/** Runs simulation seeds for the mutation tests, which load this class by name. */
public final class SimulationSeeds implements SeedRunner {

    @Override
    public Optional<SimulationFinding> run(long seed) {
        return findingOf(Simulation.run(seed));
    }

    static Optional<SimulationFinding> findingOf(SimulationOutcome outcome) {
        return Optional.<RuntimeException>ofNullable(outcome.violation())
                .or(() -> Optional.ofNullable(outcome.defect()))
                .map(SimulationSeeds::findingOf);
    }

    /** Describes the exception that has ended a run. */
    public static SimulationFinding findingOf(RuntimeException failure) {
        return failure instanceof InvariantViolation violation
                ? new SimulationFinding(violation.invariant().name(), String.valueOf(violation.getMessage()))
                : new SimulationFinding(SimulationFinding.DEFECT, text(failure));
    }

    private static String text(RuntimeException defect) {
        StackTraceElement[] stack = defect.getStackTrace();
        return defect + (stack.length == 0 ? "" : " at " + stack[0]);
    }
}
