package io.qonnect.testbed.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Checks that every patch of the table fits the present source and compiles, so that no mutant silently disappears. */
class MutantDefinitionReaderTest {
    private final MutantSearch hunt = new MutantSearch();

    @TestFactory
    List<DynamicTest> everyMutantFitsAndCompiles() {
        return MutantDefinitionReader.read().stream()
                .map(m -> DynamicTest.dynamicTest(
                        m.name(), () -> assertThat(hunt.compile(m)).isNotEmpty()))
                .toList();
    }

    @Test
    void namesAreUnique() {
        assertThat(MutantDefinitionReader.read()).extracting(Mutant::name).doesNotHaveDuplicates();
    }

    @Test
    void rejectsMissingOrAmbiguousText() {
        String source = "int a = 1; int b = 1;";
        assertThat(new Patch("A", "a = 1", "a = 2").apply(source)).isEqualTo("int a = 2; int b = 1;");
        assertThatThrownBy(() -> new Patch("A", "c = 1", "").apply(source)).hasMessageContaining("does not have");
        assertThatThrownBy(() -> new Patch("A", "= 1", "").apply(source)).hasMessageContaining("more than once");
    }

    /** Runs a mutant that only changes a comment through the same class loader as real mutants. No seed may fail. */
    @Test
    @Tag("slow")
    void findsNothingWithoutPlantedBug() {
        Mutant none = new Mutant(
                "none",
                "nothing",
                Detector.faults,
                "S1",
                1,
                List.of(new Patch(
                        "io/qonnect/kb/decision/DecisionLogReducer.java",
                        "public final class DecisionLogReducer",
                        "public final  class DecisionLogReducer")));
        assertThat(hunt.findDetectingSeed(none, LongStream.rangeClosed(1, 3))).isEmpty();
    }
}
