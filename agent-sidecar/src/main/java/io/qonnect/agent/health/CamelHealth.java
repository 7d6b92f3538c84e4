package io.qonnect.agent.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.observe.ObjectView.Health;
import java.util.Set;

/**
 * Health of Camel K integrations. They are Current only once they report to be ready, as they have no status before the
 * operator has seen them. The phase Error counts as Failed unless it is about a pod: Camel K also sets it while its own probe of a starting
 * pod fails, or a pod waits for a node, and takes it back by itself. Pods are judged like those of a Deployment.
 */
final class CamelHealth implements HealthRule {
    /** Phases of an Integration or a Pipe in which Camel K builds or prepares it. */
    private static final Set<String> BUILD_PHASES =
            Set.of("Initialization", "Waiting For Platform", "Building Kit", "Build Complete", "Deploying", "Creating");

    private final HealthRule conditions = new ConditionsHealth();

    @Override
    public boolean isFor(ObjectRef ref) {
        return ObjectView.isIntegration(ref);
    }

    @Override
    public Health health(JsonNode object) {
        if (object.path("status").path("phase").asText().equals("Error")) {
            return isAboutPods(object) ? Health.InProgress : Health.Failed;
        }
        Health said = conditions.health(object);
        return said == Health.Current && StatusConditions.ready(object) == null ? Health.InProgress : said;
    }

    private static boolean isAboutPods(JsonNode object) {
        JsonNode ready = StatusConditions.condition(object, "Ready");
        String reason = ready == null ? "" : ready.path("reason").asText();
        return reason.equals("RuntimeNotReady")
                || (reason.equals("Error") && object.at("/status/replicas").asInt() > 0);
    }

    @Override
    public HealthIssue trouble(JsonNode object, ObjectRef ref, boolean failed) {
        String phase = object.path("status").path("phase").asText();
        return !failed && BUILD_PHASES.contains(phase)
                ? HealthIssue.pausing(phase.replace(" ", ""), ref.text() + " is being built by Camel K: " + phase)
                : conditions.trouble(object, ref, failed);
    }
}
