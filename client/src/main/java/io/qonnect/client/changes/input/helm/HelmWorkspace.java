package io.qonnect.client.changes.input.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.AmbiguousScalar;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A temporary folder that only the user can read, for a pulled chart and for values, which may be passwords. */
public final class HelmWorkspace implements AutoCloseable {
    private final Path folder;

    public HelmWorkspace() throws IOException {
        folder = Files.createTempDirectory("qonnect-chart-");
    }

    /** Downloads a chart once, with the user's repositories and logins, and returns its archive. */
    public Path pull(String chart, @Nullable String repository, String version) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("pull", "--version=" + version, "--destination=" + folder));
        if (repository != null) {
            arguments.add("--repo=" + repository);
        }
        arguments.addAll(List.of("--", chart));
        Chart.HELM.run("the chart " + chart + " " + version, arguments);
        return files().stream()
                .filter(file -> file.toString().endsWith(".tgz"))
                .findFirst()
                .orElseThrow(() -> RequestFailed.refused("helm pull has left no archive of " + chart + "."));
    }

    /** Returns the version of a chart in a folder or an archive. */
    public static String versionOf(Path chart) {
        String metadata = Chart.HELM
                .run(
                        "the chart " + chart,
                        List.of("show", "chart", "--", chart.toAbsolutePath().toString()))
                .output();
        return HelmDocuments.read(chart.toString(), metadata)
                .get(0)
                .path("version")
                .asText();
    }

    /** Writes values to a file, with the meaning that they would have in a values file: {@code yes} without quotes is true. */
    public Path write(JsonNode values) throws IOException {
        return Files.write(folder.resolve("values.json"), Json.bytes(resolved(values)));
    }

    private static JsonNode resolved(JsonNode value) {
        if (value.isObject()) {
            ObjectNode fields = Json.mapper().createObjectNode();
            value.properties().forEach(field -> fields.set(field.getKey(), resolved(field.getValue())));
            return fields;
        }
        if (value.isArray()) {
            return Json.mapper()
                    .createArrayNode()
                    .addAll(value.valueStream().map(HelmWorkspace::resolved).toList());
        }
        return value instanceof AmbiguousScalar scalar ? scalar.kubectlValue() : value;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    @Override
    public void close() throws IOException {
        for (Path file : files()) {
            Files.delete(file);
        }
        Files.delete(folder);
    }
}
