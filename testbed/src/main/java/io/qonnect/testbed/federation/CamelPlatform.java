package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;

/** Camel K's IntegrationPlatform in one namespace, for which the operator creates the catalogs of Camel's runtimes. */
public record CamelPlatform(ClusterApiClient api, String namespace) {
    public static final ApiResource PLATFORMS = new ApiResource("camel.apache.org/v1", "integrationplatforms");
    public static final ApiResource CATALOGS = new ApiResource("camel.apache.org/v1", "camelcatalogs");

    /**
     * Whether the catalog of the testbed's runtime exists. An Integration that is created earlier picks a wrong catalog
     * and is never built.
     */
    public boolean hasCatalog() {
        return api.list(CATALOGS, namespace, null).stream()
                .anyMatch(
                        catalog -> catalog.at("/spec/runtime/provider").asText().equals("plain-quarkus"));
    }

    /**
     * Makes the operator initialize the platform again if its phase is {@code Error}. Camel K 2.10 sets that phase when
     * a catalog that it has just created is not yet in its cache, and retries only once.
     */
    public void resetIfFailed() {
        for (JsonNode platform : api.list(PLATFORMS, namespace, null)) {
            if (platform.at("/status/phase").asText().equals("Error")) {
                ObjectNode patch = Json.mapper().createObjectNode();
                patch.putObject("status").putNull("phase");
                api.patchStatus(
                        PLATFORMS, namespace, platform.at("/metadata/name").asText(), patch);
            }
        }
    }
}
