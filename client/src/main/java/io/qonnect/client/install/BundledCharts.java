package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.process.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A temporary copy of the charts that came with this program. In a checkout, the chart {@code qonnect} lacks its two parts. */
public final class BundledCharts implements AutoCloseable {
    private final Path folder;

    public BundledCharts(Path charts) throws IOException {
        if (!Files.exists(charts.resolve("qonnect/Chart.yaml"))) {
            throw RequestFailed.notAccepted(
                    "There are no charts in " + charts + ". Run this command from a release's archive or a checkout.");
        }
        folder = Files.createTempDirectory("qonnect-charts-");
        copy(charts.resolve("qonnect"), federation());
        copy(charts.resolve("qonnect-agent"), agent());
        copy(charts.resolve("qonnect-control"), agent().resolveSibling("qonnect-control"));
    }

    public Path federation() {
        return folder.resolve("qonnect");
    }

    public Path agent() {
        return federation().resolve("charts/qonnect-agent");
    }

    /** Returns the values that options such as {@code --set} and {@code --values} give. Helm reads them, for a chart that only prints its values. */
    public JsonNode valuesOf(List<String> options) throws IOException {
        if (options.isEmpty()) {
            return MissingNode.getInstance();
        }
        Path chart = folder.resolve("values");
        Files.writeString(
                Files.createDirectories(chart.resolve("templates")).resolve("values.yaml"),
                "values: {{ toJson .Values | b64enc }}");
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: values, version: 1.0.0}");
        Program.Result printed =
                Program.HELM.with(List.of("template", chart.toString())).run(new byte[0], options);
        if (!printed.succeeded()) {
            throw RequestFailed.refused(printed.remarks());
        }
        String encoded =
                printed.output().substring(printed.output().lastIndexOf(' ')).strip();
        return KubeContext.json(new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    private static void copy(Path chart, Path target) throws IOException {
        Files.createDirectories(target);
        for (Path file : walk(chart)) {
            Path relative = chart.relativize(file);
            if (!file.equals(chart) && !relative.startsWith("charts") && !relative.startsWith("Chart.lock")) {
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target.resolve(relative));
                } else {
                    Files.copy(file, target.resolve(relative));
                }
            }
        }
    }

    private static List<Path> walk(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.toList();
        }
    }

    @Override
    public void close() throws IOException {
        for (Path file : walk(folder).stream().sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
        }
    }
}
