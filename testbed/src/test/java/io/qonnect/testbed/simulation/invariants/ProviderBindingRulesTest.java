package io.qonnect.testbed.simulation.invariants;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.Shops;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProviderBindingRulesTest {
    @Test
    void rejectsBindingToStrandedCopy() {
        assertThatThrownBy(() -> ProviderBindingRules.effective(decision(CopyState.Stranded, Map.of()), copy -> false))
                .hasMessageContaining("binds front in cloud to store in home, which does not serve");
    }

    /**
     * Expects that a binding to a Stranded copy is allowed if the Stranded copy's cluster has the data. The binding is
     * a violation if the serving copy's cluster has the data.
     */
    @Test
    void ignoresCopyWithoutData() {
        assertThatCode(() -> ProviderBindingRules.effective(
                        decision(CopyState.Stranded, Map.of("store", "home")), copy -> false))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ProviderBindingRules.effective(
                        decision(CopyState.Stranded, Map.of("store", "away")), copy -> false))
                .isInstanceOf(InvariantViolation.class);
    }

    /**
     * Expects that a consumer may be bound to a Serving copy without the data, although the copy with the data already
     * serves in another cluster. This state occurs while the copy with the data is not confirmed yet.
     */
    @Test
    void allowsBindingToServingCopyWithoutData() {
        assertThatCode(() -> ProviderBindingRules.effective(
                        decision(CopyState.Serving, Map.of("store", "away")), copy -> false))
                .doesNotThrowAnyException();
    }

    /**
     * Returns a decision in which component {@code front} is bound to a copy of {@code store} in the given state, while
     * another copy of {@code store} serves.
     */
    private static Decision decision(CopyState bound, Map<String, String> homes) {
        return Shops.decision(
                homes,
                Shops.copy("front", "cloud", CopyState.Serving, new ProviderBinding("store", "home", "home", 80)),
                Shops.copy("store", "home", bound),
                Shops.copy("store", "away", CopyState.Serving));
    }
}
