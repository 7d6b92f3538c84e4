package io.qonnect.agent.kinds;

import io.qonnect.agent.health.DefaultHealthRule;
import io.qonnect.agent.health.HealthRule;
import io.qonnect.agent.health.VolumeClaimHealthRule;
import io.qonnect.agent.inventory.ObjectRef;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists all health rules; those of {@link OperatorManagedKinds} come first. An object is judged by the first rule that
 * applies to it, and the last rule applies to every object.
 */
public final class HealthRules {
    static final List<HealthRule> ALL = List.of(new VolumeClaimHealthRule(), new DefaultHealthRule());

    private HealthRules() {}

    public static HealthRule of(ObjectRef ref) {
        return Stream.concat(OperatorManagedKinds.ALL.stream(), ALL.stream())
                .filter(rule -> rule.isFor(ref))
                .findFirst()
                .orElseThrow();
    }
}
