package io.qonnect.client.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.publish.WishToApplication;
import io.qonnect.client.view.View;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.reading.ClusterReader;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.InspectedDocument;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.reader.Sops;
import io.qonnect.kb.reader.StrictReader;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of the topics {@code clusters} and {@code applications}. Everything else is derived from them and from
 * what the agents report.
 *
 * <p>A backup is a text with one JSON document in each line: a header with the number of each kind, the registrations,
 * then the applications as a user would publish them.
 *
 * @param applications documents by application
 */
public record Backup(List<ClusterRegistration> clusters, Map<AppKey, JsonNode> applications) {
    private static final String KIND = "Backup";

    public Backup {
        clusters = List.copyOf(clusters);
        applications = Collections.unmodifiableMap(new TreeMap<>(applications));
    }

    private record Header(String apiVersion, String kind, int clusters, int applications) {}

    public static Backup of(View view) {
        Map<AppKey, JsonNode> applications = new TreeMap<>();
        view.wishes()
                .forEach((key, wish) ->
                        wish.wanted().ifPresent(spec -> applications.put(key, WishToApplication.document(key, spec))));
        return new Backup(List.copyOf(view.clusters().values()), applications);
    }

    public String text() {
        Header header = new Header(ApplicationReader.API_VERSION, KIND, clusters.size(), applications.size());
        return Stream.of(List.of(header), clusters, applications.values())
                .flatMap(Collection::stream)
                .map(document -> new String(Json.bytes(document), StandardCharsets.UTF_8) + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Reads a backup and checks all of it, so that a damaged one restores nothing.
     *
     * @throws RequestFailed with the line and its problems
     */
    public static Backup parse(String text) {
        List<byte[]> lines = text.replaceFirst("^\uFEFF", "")
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
        Header header = lines.stream()
                .findFirst()
                .flatMap(line -> Json.tryRead(line, Header.class))
                .filter(read -> KIND.equals(read.kind()) && ApplicationReader.API_VERSION.equals(read.apiVersion()))
                .orElseThrow(() -> RequestFailed.refused(
                        "The file is no backup: its first line is not the header that `backup` writes."));
        if (lines.size() != 1L + header.clusters() + header.applications()
                || header.clusters() < 0
                || header.applications() < 0) {
            throw RequestFailed.refused(
                    "The backup is incomplete: its header announces " + header.clusters() + " clusters and "
                            + header.applications() + " applications, and " + (lines.size() - 1) + " lines follow.");
        }
        List<ClusterRegistration> clusters = new ArrayList<>();
        Map<AppKey, JsonNode> applications = new TreeMap<>();
        for (int index = 1; index < lines.size(); index++) {
            byte[] line = lines.get(index);
            int number = index + 1;
            JsonNode document =
                    Json.tryRead(line, JsonNode.class).orElseThrow(() -> damaged(number, List.of("It is no JSON.")));
            if (index <= header.clusters()) {
                clusters.add(
                        valid(number, ClusterReader.read(document.path("name").asText(), line)));
            } else {
                applications.put(keyOf(number, StrictReader.inspect(line)), document);
            }
        }
        return new Backup(clusters, applications);
    }

    /** Older versions accepted what SOPS encrypted. Such an application is no damage, and must not block the others. */
    private static AppKey keyOf(int line, InspectedDocument document) {
        ReadResult<Application> read = ApplicationReader.read(document);
        boolean encrypted =
                read.problems().stream().anyMatch(problem -> problem.code().equals(Sops.ENCRYPTED));
        return ApplicationReader.keyOf(document)
                .filter(key -> encrypted)
                .orElseGet(() -> valid(line, read).key());
    }

    private static <T> T valid(int line, ReadResult<T> read) {
        if (!read.isOk()) {
            throw damaged(line, read.sentences());
        }
        return read.orElseThrow();
    }

    private static RequestFailed damaged(int line, List<String> problems) {
        return RequestFailed.refused(
                "Line " + line + " of the backup cannot be restored. " + String.join(" ", problems));
    }
}
