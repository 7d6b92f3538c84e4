package io.qonnect.agent.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.HealthRules;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectView.Health;

/** Derives the health of an object from its status. The rules are listed in {@link HealthRules}. */
public interface HealthRule {
    /** Returns whether the rule applies to objects of this group and kind. */
    boolean isFor(ObjectRef ref);

    /** Returns the health of an object. The caller ensures that the object's status reflects its newest spec. */
    Health health(JsonNode object);

    /**
     * Returns the reason and message to report for an object that is not healthy.
     *
     * @param failed whether it is Failed rather than InProgress
     */
    default HealthIssue healthIssue(JsonNode object, ObjectRef ref, boolean failed) {
        return StatusConditionReader.healthIssue(object, ref, failed);
    }
}
