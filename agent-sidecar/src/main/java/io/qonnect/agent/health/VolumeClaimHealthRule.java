package io.qonnect.agent.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectView.Health;

/** Health of a PersistentVolumeClaim, which is Current when it is bound. */
public final class VolumeClaimHealthRule implements HealthRule {
    @Override
    public boolean isFor(ObjectRef ref) {
        return ref.kind().equals("PersistentVolumeClaim");
    }

    @Override
    public Health health(JsonNode object) {
        return switch (object.path("status").path("phase").asText()) {
            case "Bound" -> Health.Current;
            case "Lost" -> Health.Failed;
            default -> Health.InProgress;
        };
    }
}
