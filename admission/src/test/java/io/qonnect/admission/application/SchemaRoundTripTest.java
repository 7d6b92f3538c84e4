package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.admission.application.RoundTripCheck.Fault;
import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Backups, rollbacks and commands such as {@code set qos} publish an export, so they would drop what it lacks. */
class SchemaRoundTripTest {
    private final RoundTripCheck<Application> applications = new RoundTripCheck<>(
            load("../kb-topics/schemas/application.schema.json"),
            samples("application"),
            document -> ApplicationReader.read(Json.bytes(document)),
            application -> ApplicationExporter.document(application.key(), application.spec()));

    private final RoundTripCheck<Tenant> tenants = new RoundTripCheck<>(
            without(
                    load("../charts/qonnect-control/files/tenant-crd.yaml")
                            .at("/spec/versions/0/schema/openAPIV3Schema"),
                    "/properties/status"),
            samples("tenant"),
            document -> TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(document)), 1),
            TenantDocumentCodec::of);

    @Test
    void everyPropertyOfAnApplicationSurvives() {
        assertSurvives(
                applications,
                // what an API server adds to a resource, such as its uid
                "metadata.*",
                // a hub reads it from the resource that is being deleted
                "spec.deletionPolicy",
                // accepted so that entries can be copied from Argo CD; kind and name select the object
                "spec.components.*.ignoreDifferences.*.group");
    }

    @Test
    void everyPropertyOfATenantSurvives() {
        assertSurvives(tenants, "spec.deletionPolicy");
    }

    @Test
    void everyPropertyOfARegistrationSurvives() {
        assertSurvives(new RoundTripCheck<ClusterRegistration>(
                load("../kb-topics/schemas/cluster.schema.json"),
                samples("cluster"),
                document -> ClusterReader.read(document.path("name").asText(), Json.bytes(document)),
                Json.mapper()::valueToTree));
    }

    @Test
    void findsANewPropertyWithoutASample() {
        tenants.schema().withObject("/properties/spec/properties/priority").put("type", "integer");

        assertThat(tenants.faults()).containsEntry("spec.priority", Fault.NO_SAMPLE);
    }

    @Test
    void findsAPropertyThatTheReaderIgnores() {
        RoundTripCheck<Tenant> planted = new RoundTripCheck<>(
                tenants.schema(),
                tenants.samples(),
                document -> tenants.reader().apply(without(document, "/spec/quota/cpu")),
                tenants.exporter());

        assertThat(planted.faults()).containsEntry("spec.quota.cpu", Fault.NOT_READ);
    }

    @Test
    void findsAPropertyThatTheExporterForgets() {
        RoundTripCheck<Tenant> planted = new RoundTripCheck<>(
                tenants.schema(),
                tenants.samples(),
                tenants.reader(),
                tenants.exporter().andThen(document -> without(document, "/spec/quota/cpu")));

        assertThat(planted.faults())
                .containsEntry("spec.quota.cpu", Fault.LOST_IN_EXPORT)
                .doesNotContainKey("spec.quota.memory");
    }

    private static <T> void assertSurvives(RoundTripCheck<T> check, String... neverStored) {
        assertThat(check.samples())
                .flatMap(sample -> check.reader().apply(sample).sentences())
                .as("problems of the samples")
                .isEmpty();
        assertThat(check.faults())
                .as("see \"Add a field\" in docs/development/contributing.md")
                .containsExactlyInAnyOrderEntriesOf(
                        Stream.of(neverStored).collect(Collectors.toMap(name -> name, name -> Fault.NOT_READ)));
        for (JsonNode sample : check.samples()) {
            T read = check.reader().apply(sample).orElseThrow();
            assertThat(check.readAgain(read)).contains(read);
        }
    }

    private static JsonNode without(JsonNode document, String pointer) {
        return RoundTripCheck.with(document, JsonPointer.compile(pointer), MissingNode.getInstance());
    }

    private static JsonNode samples(String kind) {
        return load("src/test/resources/round-trip/" + kind + ".yaml");
    }

    private static JsonNode load(String file) {
        try {
            return Json.mapper().valueToTree(new Yaml().load(Files.readString(Path.of(file))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
