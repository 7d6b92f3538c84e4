package io.qonnect.testbed.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MutantSearchTest {
    private static final Mutant MUTANT = new Mutant(
            "any",
            "anything",
            Detector.faults,
            "S1",
            1,
            List.of(new Patch(
                    "io/qonnect/kb/decision/DecisionLogReducer.java",
                    "public final class DecisionLogReducer",
                    "public final  class DecisionLogReducer")));

    /** Returns a fake simulation: seed 2 fails with any code, and seed 4 fails only with the mutant. */
    private static SeedRunner simulation(Detector scenario, Map<String, byte[]> changed) {
        Set<Long> failing = changed.isEmpty() ? Set.of(2L) : Set.of(2L, 4L);
        return seed ->
                failing.contains(seed) ? Optional.of(new SimulationFinding("S1", "seed " + seed)) : Optional.empty();
    }

    @Test
    void skipsSeedsThatFailWithoutMutant() {
        Optional<MutantSearch.Detection> caught =
                new MutantSearch(MutantSearchTest::simulation).findDetectingSeed(MUTANT, LongStream.rangeClosed(1, 9));

        assertThat(caught).contains(new MutantSearch.Detection(4, 4, new SimulationFinding("S1", "seed 4")));
    }

    @Test
    void survivesWhenOnlyBrokenSeedsFail() {
        assertThat(new MutantSearch(MutantSearchTest::simulation)
                        .findDetectingSeed(MUTANT, LongStream.rangeClosed(1, 3)))
                .isEmpty();
    }
}
