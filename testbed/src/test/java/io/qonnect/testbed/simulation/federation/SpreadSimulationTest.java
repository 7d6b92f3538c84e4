package io.qonnect.testbed.simulation.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.Seeds;
import io.qonnect.testbed.simulation.CoverageTargets;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.SimulationOutcome;
import io.qonnect.testbed.simulation.SimulationSizeLimits;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the scenario {@code spread}; {@code qonnect simulate --scenario spread --replay SEED} shows the events of a seed. */
class SpreadSimulationTest {
    private static final int SEEDS_FOR_RARE_PATHS = 60;

    private static SimulationOutcome run(long seed) {
        return Simulation.run(SimulationOptions.drawSpread(seed));
    }

    @Seeds(4)
    void holdsInvariantsAndConverges(long seed) {
        SimulationTest.rethrowFailure(run(seed));
    }

    @Test
    void isNoPartOfTheUsualRuns() {
        assertThat(LongStream.rangeClosed(1, 100))
                .noneMatch(seed ->
                        SimulationOptions.draw(seed, SimulationSizeLimits.small).has(Feature.Spread));
    }

    @Test
    @Tag("slow")
    void holdsInvariantsOnRarePaths() {
        Set<String> paths = new TreeSet<>();
        for (long seed = 1; seed <= SEEDS_FOR_RARE_PATHS; seed++) {
            SimulationOutcome outcome = run(seed);
            assertThat(outcome.holds())
                    .as("./qonnect simulate --scenario spread --replay %d", seed)
                    .isTrue();
            paths.addAll(outcome.counts().keySet());
        }
        assertThat(paths).containsAll(CoverageTargets.SPREAD);
    }
}
