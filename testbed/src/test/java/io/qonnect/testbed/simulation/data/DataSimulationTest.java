package io.qonnect.testbed.simulation.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.Seeds;
import io.qonnect.testbed.simulation.ScenarioOutcome;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Runs federations whose components move with their data. {@code qonnect simulate --scenario data --replay SEED} shows a failing seed. */
class DataSimulationTest {
    @Seeds(6)
    void holdsInvariants(long seed) {
        run(seed);
    }

    @Test
    void givesSameRunForSameSeed() {
        assertThat(run(2).trace()).isNotEmpty().isEqualTo(run(2).trace());
    }

    @Tag("slow")
    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "/simulation/fixed-data-bugs.csv")
    void doesNotRepeatFixedBugs(long seed, String bug) {
        run(seed);
    }

    @Test
    @Tag("slow")
    void meetsEveryStepWithEveryFault() {
        Set<String> missing = new TreeSet<>(DataSimulation.PATHS);
        LongStream.rangeClosed(1, 1_000)
                .takeWhile(seed -> !missing.isEmpty())
                .forEach(seed -> missing.removeAll(run(seed).counts().keySet()));

        assertThat(missing).isEmpty();
    }

    private static ScenarioOutcome run(long seed) {
        ScenarioOutcome outcome = DataSimulation.run(seed);
        if (outcome.failure() != null) {
            throw new AssertionError("./qonnect simulate --scenario data --replay " + seed, outcome.failure());
        }
        return outcome;
    }
}
