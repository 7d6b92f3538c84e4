package io.qonnect.testbed.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Checks that each planted bug is found by its own invariant. {@code qonnect simulate --mutants} accepts any invariant. */
@Tag("slow")
class PlantedBugsTest {
    private static final int SEEDS = 500;

    private final MutantSearch search = new MutantSearch();

    @TestFactory
    Stream<DynamicTest> eachIsFoundByItsInvariant() {
        return MutantDefinitionReader.read().stream()
                .map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> assertFound(mutant)));
    }

    private void assertFound(Mutant mutant) {
        // a change of the product or the simulation may give the recorded seed another run
        LongStream seeds = LongStream.concat(LongStream.of(mutant.seed()), LongStream.rangeClosed(1, SEEDS));

        // a run ends with its first violation, and a bug may break several invariants
        Optional<MutantSearch.Detection> found =
                search.findDetectingSeed(mutant, seeds, finding -> finding.by().equals(mutant.foundBy()));

        assertThat(found)
                .as("a seed in which %s finds %s", mutant.foundBy(), mutant.name())
                .isPresent();
        long seed = found.orElseThrow().seed();
        if (seed != mutant.seed()) {
            System.out.println("To find " + mutant.name() + " sooner, set its seed in mutants.yaml to " + seed + ".");
        }
    }
}
