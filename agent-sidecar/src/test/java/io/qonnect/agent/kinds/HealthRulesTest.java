package io.qonnect.agent.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.qonnect.agent.health.DefaultHealthRule;
import io.qonnect.agent.health.HealthRule;
import org.junit.jupiter.api.Test;

class HealthRulesTest {
    /**
     * {@link HealthRules} must list every implementation of a health rule, because an unlisted rule would never run.
     */
    @Test
    void listsEveryImplementation() {
        assertThat(new ClassFileImporter()
                        .importPackagesOf(HealthRule.class).stream()
                                .filter(type -> type.isAssignableTo(HealthRule.class) && !type.isInterface())
                                .map(JavaClass::getName))
                .containsExactlyInAnyOrderElementsOf(HealthRules.ALL.stream()
                        .map(each -> each.getClass().getName())
                        .toList());
    }

    /** The general rule must come last: it applies to every object, so a later rule would never run. */
    @Test
    void generalRuleIsLast() {
        assertThat(HealthRules.ALL).last().isInstanceOf(DefaultHealthRule.class);
    }
}
