package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.health.StatusConditionReader;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectView.Health;
import io.qonnect.kb.report.ComponentReport;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the status of an Integration or Pipe. The phase Error normally means Failed. If pods are the cause, it means
 * InProgress: Camel K also sets Error while a pod is starting or waiting for a node, and keeps that phase until a pod
 * is ready.
 */
final class CamelStatusReader {
    /** Phases in which Camel K builds or prepares an integration. */
    private static final Set<String> BUILD_PHASES = Set.of(
            "Initialization",
            "Building Kit",
            "Build Submitted",
            "Build Running",
            "Build Complete",
            "Deploying",
            "Creating");

    /** Reasons of the condition Ready while pods start or end. */
    private static final Set<String> STARTING = Set.of("DeploymentProgressing", "RuntimeNotReady", "Error");

    private static final String READY = "Ready";

    private CamelStatusReader() {}

    /**
     * Returns the health of an Integration or Pipe. An object without a status is not Current, as its operator has not
     * seen it yet.
     */
    static Health health(JsonNode object) {
        if (phase(object).equals("Error")) {
            return failedKit(object) == null && isAboutPods(object) ? Health.InProgress : Health.Failed;
        }
        return StatusConditionReader.is(object, READY, "True") ? Health.Current : Health.InProgress;
    }

    private static boolean isAboutPods(JsonNode object) {
        String reason = field(object, READY, "reason");
        return STARTING.contains(reason)
                && (!reason.equals("Error") || object.at("/status/replicas").asInt() > 0);
    }

    static HealthIssue healthIssue(JsonNode object, ObjectRef ref, boolean failed) {
        String phase = phase(object);
        String kit = failedKit(object);
        if (failed) {
            return kit == null
                    ? StatusConditionReader.healthIssue(object, ref, true).and(missingKamelets(object))
                    : HealthIssue.lasting("BuildFailed", ref.text() + ": " + kit)
                            .and(IntegrationKitReader.READ_BUILD_LOG);
        }
        if (phase.isEmpty()) {
            return starting(
                    ref.text() + " has not been seen by an operator of Camel K; check that one runs in this cluster");
        }
        if (phase.equals("Waiting For Platform")) {
            return starting(ref.text() + " waits for an IntegrationPlatform of Camel K that is Ready");
        }
        if (BUILD_PHASES.contains(phase)) {
            return HealthIssue.pausing(phase.replace(" ", ""), ref.text() + " is being built by Camel K: " + phase);
        }
        boolean scales = StatusConditionReader.is(object, READY, "True");
        return scales || STARTING.contains(field(object, READY, "reason"))
                ? starting(ref.text() + ": " + field(object, READY, "message")).and(failedCheck(object))
                : StatusConditionReader.healthIssue(object, ref, false);
    }

    private static HealthIssue starting(String message) {
        return HealthIssue.temporary(ComponentReport.STARTING, message);
    }

    /**
     * Returns a message about the first Camel health check that a pod fails, including the affected route; null = no
     * check fails.
     */
    private static @Nullable String failedCheck(JsonNode object) {
        JsonNode ready = StatusConditionReader.condition(object, READY);
        for (JsonNode checks : ready == null ? List.<JsonNode>of() : ready.findValues("health")) {
            for (JsonNode check : checks) {
                JsonNode data = check.path("data");
                return "the check " + check.path("name").asText() + " is DOWN"
                        + (data.has("route.id")
                                ? " for the route " + data.path("route.id").asText()
                                : "")
                        + (data.has("error.message")
                                ? ": " + data.path("error.message").asText()
                                : "");
            }
        }
        return null;
    }

    /**
     * Returns why the IntegrationKit could not be built; null = the build has not failed. After a failed build, the
     * Ready condition misleadingly names an unrelated trait.
     */
    private static @Nullable String failedKit(JsonNode object) {
        String message = field(object, "IntegrationKitAvailable", "message");
        return message.contains("is in state \"Error\"") ? message : null;
    }

    /**
     * Returns Camel K's message about Kamelets that it did not find; null = none are missing. A jar may still provide
     * these Kamelets.
     */
    static @Nullable String missingKamelets(JsonNode object) {
        String status = field(object, "KameletsAvailable", "status");
        return status.isEmpty() || status.equals("True") ? null : field(object, "KameletsAvailable", "message");
    }

    private static String phase(JsonNode object) {
        return object.at("/status/phase").asText();
    }

    private static String field(JsonNode object, String type, String name) {
        JsonNode condition = StatusConditionReader.condition(object, type);
        return condition == null ? "" : condition.path(name).asText();
    }
}
