package io.qonnect.cli.command.application;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The short Application that {@code init} writes.
 *
 * @param source the fields that name the source, in order
 * @param adoptedIn the cluster in which the objects run already; null = nothing is adopted
 */
record ApplicationTemplate(
        AppKey key,
        Map<String, String> source,
        List<String> valuesFiles,
        boolean split,
        @Nullable String adoptedIn) {
    private static final int COMMENT_COLUMN = 44;

    /** Returns the document, which leaves some kinds to operators. */
    String yaml(List<String> without) {
        List<String> lines = new ArrayList<>(List.of(
                "apiVersion: " + ApplicationReader.API_VERSION,
                "kind: " + ApplicationReader.KIND,
                "metadata: {name: " + scalar(key.name()) + ", namespace: " + scalar(key.namespace()) + "}",
                "spec:",
                line("  source:", "rendered by `qonnect publish`; paths start at this file")));
        source.forEach((field, value) -> lines.add("    " + field + ": " + scalar(value)));
        if (!valuesFiles.isEmpty()) {
            lines.add("    valuesFiles: "
                    + valuesFiles.stream().map(ApplicationTemplate::scalar).toList());
        } else if (source.containsKey("chart")) {
            lines.add(line("    values: {}", "or valuesFiles: [values.yaml]"));
        }
        if (!without.isEmpty()) {
            lines.add(line("    without: " + without, "operators apply these: qonnect rbac -f"));
        }
        lines.add(line("    split: " + split, "true: each workload is placed by itself, in connected clusters"));
        if (adoptedIn != null) {
            lines.add(line("  adopt: true", "takes over what runs; then remove this line and the next"));
            lines.add("  placement: {clusterAffinity: {clusterNames: [" + scalar(adoptedIn) + "]}}");
        }
        lines.add(line(
                "  qos: {algorithm: Proportional, weights: {cost: 1, performance: 1}}",
                "also energy, carbon, latency"));
        lines.add("  # components: [{name: db, select: [StatefulSet/NAME], tier: cloud}]");
        return String.join("\n", lines) + "\n";
    }

    private static String line(String text, String comment) {
        return text + " ".repeat(Math.max(2, COMMENT_COLUMN - text.length())) + "# " + comment;
    }

    /** Quotes a text unless YAML reads it as that text, also within braces. */
    private static String scalar(String text) {
        return text.matches("[-\\w./:]+")
                        && DisplayFormatter.yaml(List.of(text)).strip().equals("- " + text)
                ? text
                : Json.text(text);
    }
}
