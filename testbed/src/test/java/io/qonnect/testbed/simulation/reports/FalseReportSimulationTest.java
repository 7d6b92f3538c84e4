package io.qonnect.testbed.simulation.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.Seeds;
import io.qonnect.testbed.simulation.ScenarioOutcome;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs federations with an agent that lies. {@code qonnect simulate --scenario reports --replay SEED} shows a failing seed. */
class FalseReportSimulationTest {
    @Seeds(6)
    void holdsInvariants(long seed) {
        run(seed);
    }

    @Test
    void givesSameRunForSameSeed() {
        assertThat(run(2).trace()).isNotEmpty().isEqualTo(run(2).trace());
    }

    @Test
    @Tag("slow")
    void reachesEveryPath() {
        Set<String> reached = new TreeSet<>();
        LongStream.rangeClosed(1, 60)
                .forEach(seed -> reached.addAll(run(seed).counts().keySet()));
        assertThat(reached).containsAll(FalseReportSimulation.PATHS);
    }

    private static ScenarioOutcome run(long seed) {
        ScenarioOutcome outcome = FalseReportSimulation.run(seed);
        if (outcome.failure() != null) {
            throw new AssertionError("./qonnect simulate --scenario reports --replay " + seed, outcome.failure());
        }
        return outcome;
    }
}
