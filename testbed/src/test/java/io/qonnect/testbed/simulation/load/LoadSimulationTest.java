package io.qonnect.testbed.simulation.load;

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

/** Runs federations whose power and prices respond to load. {@code qonnect simulate --scenario load --replay SEED} shows a failing seed. */
class LoadSimulationTest {
    @Seeds(6)
    void holdsInvariants(long seed) {
        run(seed);
    }

    @Test
    void givesSameRunForSameSeed() {
        assertThat(LoadSimulation.run(2).trace())
                .isNotEmpty()
                .isEqualTo(LoadSimulation.run(2).trace());
    }

    @Tag("slow")
    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "/simulation/fixed-load-bugs.csv")
    void doesNotRepeatFixedBugs(long seed, String bug) {
        run(seed);
    }

    @Test
    @Tag("slow")
    void reachesEveryPath() {
        Set<String> reached = new TreeSet<>();
        LongStream.rangeClosed(1, 100)
                .forEach(seed -> reached.addAll(run(seed).counts().keySet()));
        assertThat(reached).containsAll(LoadSimulation.PATHS);
    }

    private static ScenarioOutcome run(long seed) {
        ScenarioOutcome outcome = LoadSimulation.run(seed);
        if (outcome.failure() != null) {
            throw new AssertionError("./qonnect simulate --scenario load --replay " + seed, outcome.failure());
        }
        return outcome;
    }
}
