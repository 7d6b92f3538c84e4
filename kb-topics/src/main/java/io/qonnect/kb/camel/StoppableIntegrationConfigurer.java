package io.qonnect.kb.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.regex.Pattern;

/**
 * Makes Camel K run an integration as a plain Deployment, which stops when it is scaled to zero. An integration that
 * must never run in two clusters needs this, so that it can be stopped when its cluster is cut off.
 */
public final class StoppableIntegrationConfigurer {
    private static final Pattern CRON_URI = Pattern.compile("\\bcron:|cron-source");

    private StoppableIntegrationConfigurer() {}

    /** Whether the traits let the integration run as a Deployment that nothing else scales. */
    public static boolean canBeStopped(JsonNode integration) {
        return !CamelManifestInspector.isScaledByKeda(integration)
                && CamelTraitEditor.of(integration, "deployer")
                        .path("kind")
                        .asText("deployment")
                        .equals("deployment")
                && !CamelTraitEditor.of(integration, "cron").has("schedule")
                && !CamelTraitEditor.of(integration, "knative-service")
                        .path("enabled")
                        .asBoolean();
    }

    /**
     * Configures an integration so that it stops when its replicas are set to zero. Camel K would otherwise turn a slow
     * timer into a CronJob, or run the integration as a Knative service.
     */
    public static void makeStoppable(ObjectNode integration) {
        ObjectNode spec = integration.withObject("/spec");
        spec.put("replicas", spec.path("replicas").asInt(1));
        // Camel's cron component needs the cron trait; in fallback mode, the trait schedules inside the pod
        if (CRON_URI.matcher(spec.toString()).find()) {
            CamelTraitEditor.set(integration, "cron.fallback", true);
        } else {
            CamelTraitEditor.set(integration, "cron.auto", false);
        }
        CamelTraitEditor.set(integration, "knative-service.enabled", false);
    }
}
