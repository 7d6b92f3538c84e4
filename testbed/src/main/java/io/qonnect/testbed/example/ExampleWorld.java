package io.qonnect.testbed.example;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/**
 * A made-up federation, as the files {@code world.yaml} and {@code applications.yaml} in the resource folder of its name
 * describe it.
 *
 * @param notice the sentence by which the console says that the world is an example
 * @param applications the documents of the applications, as JSON
 */
public record ExampleWorld(
        String name, String notice, List<ExampleCluster> clusters, Outage outage, List<JsonNode> applications) {
    public static final List<String> NAMES = List.of("regions");

    /** The time in the past week for which a cluster was without power. */
    public record Outage(String cluster, int hoursAgo, int minutes) {}

    private record WorldFile(String notice, List<ExampleCluster> clusters, Outage outage) {}

    /** Reads the world with one of the {@link #NAMES}. */
    public static ExampleWorld named(String name) {
        WorldFile world =
                Json.mapper().convertValue(documents(name + "/world.yaml").get(0), WorldFile.class);
        return new ExampleWorld(
                name, world.notice(), world.clusters(), world.outage(), documents(name + "/applications.yaml"));
    }

    private static List<JsonNode> documents(String resource) {
        try (InputStream file = Objects.requireNonNull(ExampleWorld.class.getResourceAsStream(resource), resource)) {
            return StrictDocumentParser.readAll(file.readAllBytes()).orElseThrow().stream()
                    .map(LocatedValue::value)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
