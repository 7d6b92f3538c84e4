package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs the example with a Camel K Integration, in a cluster that has Camel K's published CustomResourceDefinitions. The
 * test itself acts as the Camel K operator. It also validates this project's Kamelets against the Kamelet definition.
 */
@OnFleet
class CamelKIT {
    private static final String NAME = "readings";
    private static final Path DEFINED = Path.of("../../shared/crds/camel-k");
    private static final Path KAMELETS = Path.of("../routes/kamelets/src/main/resources/kamelets");
    private static final ApiResource DEFINITIONS =
            new ApiResource("apiextensions.k8s.io/v1", "customresourcedefinitions");
    private static final ApiResource INTEGRATIONS = new ApiResource("camel.apache.org/v1", "integrations");
    private static final ApiResource KAMELET_RESOURCE = new ApiResource("camel.apache.org/v1", "kamelets");

    private final Fleet fleet = Fleet.shared();
    private final ClusterApiClient view = fleet.view("edge-cost");

    @Test
    void placesIntegrationLikeAnyComponent() throws IOException {
        view.create(DEFINITIONS, null, definition("integrations", "Integration"));
        view.create(DEFINITIONS, null, definition("kamelets", "Kamelet"));
        await("the cluster serves them")
                .atMost(Fleet.PATIENCE)
                .ignoreExceptions()
                .until(() -> view.list(INTEGRATIONS, "default", null).isEmpty()
                        && view.list(KAMELET_RESOURCE, "default", null).isEmpty());
        fleet.send(Topics.SPECS, NAME, Files.readAllBytes(Path.of("../examples/camel-k/application.yaml")));

        await("the integration")
                .atMost(Fleet.PATIENCE)
                .until(() -> view.get(INTEGRATIONS, NAME, "meter")
                        .filter(meter -> meter.toString().contains("http://gateway.cloud-cost.internal:8080/readings"))
                        .isPresent());
        await("its report").atMost(Fleet.PATIENCE).until(() -> condition().isPresent());
        assertThat(condition()).contains(CopyCondition.Progressing);
        view.patchStatus(INTEGRATIONS, NAME, "meter", Yaml.tree("""
                status: {phase: Running, replicas: 1, conditions: [{type: Ready, status: "True"}]}"""));
        await("what its operator says")
                .atMost(Fleet.PATIENCE)
                .until(() -> condition().equals(Optional.of(CopyCondition.Available)));

        try (Stream<Path> files = Files.list(KAMELETS)) {
            for (Path file : files.toList()) {
                JsonNode kamelet = Yaml.tree(Files.readString(file));
                assertThat(view.create(KAMELET_RESOURCE, "default", kamelet).path("spec"))
                        .as("what the API server keeps of " + file)
                        .isEqualTo(kamelet.path("spec"));
            }
        }
        fleet.delete(NAME);
        await("the integration is gone")
                .atMost(Fleet.PATIENCE)
                .until(() -> view.get(INTEGRATIONS, NAME, "meter").isEmpty());
        view.delete(DEFINITIONS, null, "integrations.camel.apache.org");
        view.delete(DEFINITIONS, null, "kamelets.camel.apache.org");
        fleet.awaitNothingLeft(NAME);
    }

    /** Returns the last reported condition of the Integration. */
    private Optional<CopyCondition> condition() {
        return fleet.read(Topics.reports("edge-cost"), 0).stream()
                .flatMap(value -> Json.tryRead(value, Report.class).stream())
                .map(Report::component)
                .filter(report ->
                        report != null && report.component().toString().equals(NAME + "/" + NAME + "/meter"))
                .map(ComponentReport::condition)
                .reduce((earlier, later) -> later);
    }

    /**
     * Returns Camel K's published CustomResourceDefinition of a kind. If that file is missing, returns a definition
     * that accepts any object.
     */
    private static JsonNode definition(String plural, String kind) throws IOException {
        Path published = DEFINED.resolve(plural + ".yaml");
        if (Files.exists(published)) {
            return Yaml.tree(Files.readString(published));
        }
        System.out.println("The published definition of " + plural + " is absent: any " + kind + " is taken.");
        return Yaml.tree("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %1$s.camel.apache.org}
                spec:
                  group: camel.apache.org
                  scope: Namespaced
                  names: {plural: %1$s, kind: %2$s}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    subresources: {status: {}}
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """.formatted(plural, kind));
    }
}
