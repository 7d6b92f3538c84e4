package io.qonnect.it.real;

import io.qonnect.testbed.federation.RealMemberClusters;
import io.qonnect.testbed.real.HostRequirements;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips a test class where the user may not create network namespaces and mounts. A missing program also skips it,
 * except when {@code CI} is set.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsRealNodes.Condition.class)
public @interface NeedsRealNodes {
    /** The JUnit condition that implements the annotation. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Optional<String> missing = HostRequirements.missingCapability();
            if (missing.isEmpty() && System.getenv("CI") == null) {
                missing = RealMemberClusters.missing();
            }
            return missing.map(ConditionEvaluationResult::disabled)
                    .orElseGet(() -> ConditionEvaluationResult.enabled("real nodes can be started"));
        }
    }
}
