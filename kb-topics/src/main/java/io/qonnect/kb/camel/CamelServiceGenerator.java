package io.qonnect.kb.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Generates the Service that Camel K would create for an integration that serves HTTP. A Service created by the Camel K
 * operator cannot be redirected to another cluster, because the operator reverts every change to that Service and
 * deletes it with its integration.
 */
public final class CamelServiceGenerator {
    /** The label on an integration's pods whose value is the integration's name. */
    public static final String POD_LABEL = "camel.apache.org/integration";

    private static final int SERVICE_PORT = 80;
    private static final int CONTAINER_PORT = 8080;

    /**
     * Matches a Camel route that serves HTTP, written in Camel's YAML, Java or XML syntax, within the JSON text of an
     * integration's spec.
     */
    private static final Pattern SERVES_HTTP =
            Pattern.compile("platform-http:|webhook-source|\"rest\":|\\brest\\(|<rest[ >]"
                    + "|\\b(from|source)\\W{1,12}(uri\\W{1,12})?(rest|netty-http|undertow|jetty|servlet):");

    /**
     * Camel K traits that rely on the Service created by its operator. If one is enabled, no Service is generated here.
     */
    private static final List<String> NEED_OWN_SERVICE =
            List.of("ingress", "route", "gateway", "knative-service", "prometheus", "3scale");

    private CamelServiceGenerator() {}

    /**
     * Returns the generated Service, and disables the operator's own Service in the integration. Returns empty and
     * leaves the integration unchanged if the integration serves no HTTP or configures the operator's Service.
     */
    public static Optional<ObjectNode> extractFrom(ObjectNode integration) {
        JsonNode trait = CamelTraitEditor.of(integration, "service");

        boolean configured = trait.size() > (trait.has("enabled") ? 1 : 0)
                || integration.at("/spec/profile").asText().equalsIgnoreCase("Knative")
                || NEED_OWN_SERVICE.stream().anyMatch(name -> isEnabled(CamelTraitEditor.of(integration, name)));
        if (!servesHttp(integration) || configured) {
            return Optional.empty();
        }
        CamelTraitEditor.set(integration, "service.enabled", false);
        return Optional.of(service(integration));
    }

    /** Whether the operator would create a Service for the integration as it is written. */
    public static boolean servesHttp(JsonNode integration) {
        JsonNode trait = CamelTraitEditor.of(integration, "service");
        return trait.has("enabled")
                ? trait.path("enabled").asBoolean()
                : SERVES_HTTP.matcher(integration.path("spec").toString()).find();
    }

    private static boolean isEnabled(JsonNode trait) {
        return !trait.isMissingNode() && trait.path("enabled").asBoolean(true);
    }

    /** Returns the port of the integration's Service, whether QONNECT or the operator creates the Service. */
    public static int port(JsonNode integration) {
        return CamelTraitEditor.of(integration, "container").path("servicePort").asInt(SERVICE_PORT);
    }

    private static ObjectNode service(JsonNode integration) {
        JsonNode container = CamelTraitEditor.of(integration, "container");
        ObjectNode service =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Service");
        service.set(
                "metadata", integration.path("metadata").<ObjectNode>deepCopy().retain("name", "namespace"));
        ObjectNode spec = service.putObject("spec");
        spec.putObject("selector").set(POD_LABEL, integration.at("/metadata/name"));
        spec.putArray("ports")
                .addObject()
                .put("name", container.path("servicePortName").asText("http"))
                .put("port", port(integration))
                .put("targetPort", container.path("port").asInt(CONTAINER_PORT));
        return service;
    }
}
