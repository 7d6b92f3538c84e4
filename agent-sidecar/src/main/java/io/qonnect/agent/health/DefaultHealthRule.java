package io.qonnect.agent.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectView.Health;

/**
 * Health rule for objects that have no more specific rule, following the conventions of kstatus. An object is Failed if
 * its condition Stalled or Failed is True. The object is InProgress if Ready (or Available, if there is no Ready) is
 * not True, or if Reconciling is True. Otherwise the object is Current.
 */
public final class DefaultHealthRule implements HealthRule {
    @Override
    public boolean isFor(ObjectRef ref) {
        return true;
    }

    @Override
    public Health health(JsonNode object) {
        if (StatusConditionReader.is(object, "Stalled", "True") || StatusConditionReader.is(object, "Failed", "True")) {
            return Health.Failed;
        }
        boolean busy = Boolean.FALSE.equals(StatusConditionReader.ready(object))
                || StatusConditionReader.is(object, "Reconciling", "True");
        return busy ? Health.InProgress : Health.Current;
    }
}
