package io.qonnect.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the HTTP API, the definition of the resource and the resources of a hub against the releases that have them.
 */
class ReleasedInterfacesTest {
    private static final Set<String> PROSE = Set.of("description", "summary", "example", "examples");

    static List<Path> releases() throws IOException {
        return releasesWith("openapi.yaml");
    }

    static List<Path> releasesWithTenants() throws IOException {
        return releasesWith("tenant-crd.yaml");
    }

    static List<Path> releasesWithResources() throws IOException {
        return releasesWith("hub-resources.json");
    }

    static List<Path> releasesWith(String file) throws IOException {
        return ReleasedOutputTest.releases().stream()
                .filter(release -> Files.exists(release.resolve(file)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsEveryOperationParameterAndFieldOfTheApi(Path release) throws IOException {
        assertThat(missing(
                        "",
                        read(release.resolve("openapi.yaml")),
                        read(Path.of("../gateway/src/main/resources/openapi.yaml"))))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsEveryFieldOfTheDefinition(Path release) throws IOException {
        assertThat(missing(
                        "",
                        read(release.resolve("application-crd.yaml")),
                        read(Path.of("../charts/qonnect-control/files/application-crd.yaml"))))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releasesWithTenants")
    void keepsEveryFieldOfTheDefinitionOfTenants(Path release) throws IOException {
        assertThat(missing(
                        "",
                        read(release.resolve("tenant-crd.yaml")),
                        read(Path.of("../charts/qonnect-control/files/tenant-crd.yaml"))))
                .isEmpty();
    }

    /** A hub would publish a resource again if its hash differed from that of the stored wish. */
    @ParameterizedTest
    @MethodSource("releasesWithResources")
    void readsTheResourcesOfAHubAsTheStoredWishes(Path release) throws IOException {
        FederationView view = new FederationView();
        ReleasedOutputTest.records(release).forEach(view::accept);

        assertThat(Json.mapper()
                        .readTree(release.resolve("hub-resources.json").toFile())
                        .path("items"))
                .isNotEmpty()
                .allSatisfy(resource -> {
                    ObjectNode document = ((ObjectNode) resource).without("status");
                    document.withObject("/metadata").retain("name", "namespace");
                    Application application =
                            ApplicationReader.read(Json.bytes(document)).orElseThrow();
                    assertThat(view.wishes().get(application.key()))
                            .extracting(Wish::hash)
                            .isEqualTo(ApplicationSpecHasher.of(application.spec()));
                });
    }

    private static JsonNode read(Path file) throws IOException {
        return StrictDocumentParser.readAll(Files.readAllBytes(file))
                .orElseThrow()
                .get(0)
                .value();
    }

    /** Returns the paths of what the released document has and the present one lacks. Additions and prose are free. */
    private static Stream<String> missing(String path, JsonNode released, JsonNode present) {
        if (released.isObject() && present.isObject()) {
            return released.properties().stream()
                    .filter(field -> !(PROSE.contains(field.getKey()) && !path.endsWith("/properties")))
                    .flatMap(field ->
                            missing(path + "/" + field.getKey(), field.getValue(), present.path(field.getKey())));
        }
        if (released.isArray()) {
            return released.valueStream()
                    .filter(item -> present.valueStream()
                            .allMatch(other ->
                                    missing(path, item, other).findAny().isPresent()))
                    .map(item -> path + " lacks " + item);
        }
        return released.equals(present) ? Stream.empty() : Stream.of(path);
    }
}
