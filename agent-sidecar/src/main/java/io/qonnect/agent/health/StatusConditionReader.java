package io.qonnect.agent.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import org.jspecify.annotations.Nullable;

/** Reads the conditions in the status of an object. */
public final class StatusConditionReader {
    private StatusConditionReader() {}

    /** Returns whether the object has the condition with this status. */
    public static boolean is(JsonNode object, String type, String status) {
        JsonNode condition = condition(object, type);
        return condition != null && condition.path("status").asText().equals(status);
    }

    /** Returns whether Ready is True, or Available if there is no Ready; null = the object has neither. */
    static @Nullable Boolean ready(JsonNode object) {
        for (String type : new String[] {"Ready", "Available"}) {
            if (condition(object, type) != null) {
                return is(object, type, "True");
            }
        }
        return null;
    }

    public static @Nullable JsonNode condition(JsonNode object, String type) {
        for (JsonNode condition : object.path("status").path("conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return condition;
            }
        }
        return null;
    }

    /** Returns the message of the condition that blocks the object, or else its phase. */
    public static HealthIssue healthIssue(JsonNode object, ObjectRef ref, boolean failed) {
        for (String type : new String[] {"Stalled", "Failed", "Ready", "Available", "Reconciling"}) {
            JsonNode condition = condition(object, type);
            boolean good = type.equals("Ready") || type.equals("Available");
            if (condition != null && is(object, type, "True") != good) {
                return new HealthIssue(
                        condition.path("reason").asText("NotReady"),
                        ref.text() + ": " + condition.path("message").asText(type),
                        failed,
                        false);
            }
        }
        String phase = object.path("status").path("phase").asText("Pending");
        return new HealthIssue("NotReady", ref.text() + " is " + phase, failed, false);
    }
}
