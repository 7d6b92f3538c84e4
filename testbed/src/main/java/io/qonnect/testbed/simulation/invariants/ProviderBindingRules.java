package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.function.Predicate;

/**
 * Checks that a decision points each caller at a cluster in which the called component (the provider) runs or is
 * starting. The rule does not apply if there is no such cluster.
 *
 * <p>A provider with data must be running or starting in the cluster that has the data for the rule to apply. Until
 * then, a caller should wait rather than read an empty database elsewhere.
 */
final class ProviderBindingRules {
    private ProviderBindingRules() {}

    static void effective(Decision after, Predicate<Copy> isSilentSite) {
        for (Copy consumer : after.copies()) {
            // A silent site keeps its addresses until it returns.
            if (isUp(consumer) && consumer.stamp().equals(after.stamp()) && !isSilentSite.test(consumer)) {
                consumer.bindings().forEach(binding -> check(after, consumer, binding));
            }
        }
    }

    private static void check(Decision after, Copy consumer, ProviderBinding binding) {
        String home = after.homes().get(binding.provider());
        boolean any = false;
        boolean bound = false;
        for (Copy copy : after.copies()) {
            if (copy.component().equals(binding.provider()) && isUp(copy)) {
                any |= home == null || home.equals(copy.cluster());
                bound |= copy.cluster().equals(binding.cluster());
            }
        }
        InvariantViolation.unless(
                bound || !any,
                Invariant.S6,
                "%s binds %s in %s to %s in %s, which does not serve, and another copy does or will",
                after.stamp(),
                consumer.component(),
                consumer.cluster(),
                binding.provider(),
                binding.cluster());
    }

    private static boolean isUp(Copy copy) {
        return copy.state() == CopyState.Serving || copy.state() == CopyState.Preparing;
    }
}
