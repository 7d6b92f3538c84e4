package io.qonnect.planner.copies.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.Stamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyDraftTest {
    private static CopyDraft copy(CopyState state) {
        return new CopyDraft(Copy.builder("web", "a", state, new Stamp(1, 1)).build());
    }

    @ParameterizedTest
    @CsvSource({"Retired, Serving", "Preparing, Draining", "Draining, Stranded", "Serving, UNKNOWN"})
    void refusesATransitionThatIsNotInTheTable(CopyState from, CopyState to) {
        assertThatIllegalStateException()
                .isThrownBy(() -> copy(from).transitionTo(to, "a rule says so"))
                .withMessage("web in a cannot go from %s to %s: a rule says so", from, to);
    }

    @Test
    void aRetirementOfThisStepCanBeCancelled() {
        CopyDraft copy = copy(CopyState.Draining);
        copy.transitionTo(CopyState.Retired, "its grace is over");

        copy.cancelRetirement("its objects are needed");

        assertThat(copy.state()).isEqualTo(CopyState.Draining);
        assertThat(copy.changed()).isFalse();
    }

    @Test
    void aDecidedRetirementCannotBeCancelled() {
        assertThatIllegalStateException()
                .isThrownBy(() -> copy(CopyState.Retired).cancelRetirement("too late"));
    }
}
