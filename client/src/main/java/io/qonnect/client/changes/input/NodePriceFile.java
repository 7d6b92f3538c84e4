package io.qonnect.client.changes.input;

import io.qonnect.admission.cluster.NodePriceReader;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The file with prices by cluster and instance type, which {@code scan} writes and the user fills in. */
public final class NodePriceFile {
    private NodePriceFile() {}

    public static Map<String, Map<String, String>> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            ReadResult<Map<String, Map<String, String>>> read =
                    NodePriceReader.readFile(new SizeLimitedFileReader().read(in, file.toString()));
            return read.value()
                    .orElseThrow(() -> RequestFailed.refused(read.problems().stream()
                            .map(problem -> problem.withFile(file.toString()).sentence())
                            .toList()));
        } catch (IOException unreadable) {
            throw RequestFailed.refused(
                    "The prices in " + file + " cannot be read. `scan --prices FILE` writes such a file.");
        }
    }

    /** Returns a file with an empty entry for each instance type of each cluster. */
    public static String template(Map<String, List<String>> types) {
        StringBuilder text = new StringBuilder(
                "# The price of one node, such as 0.2 USD/h or 140 EUR/month. Use one currency. An empty price is unknown.\n");
        types.forEach((cluster, keys) -> {
            text.append(Json.text(cluster)).append(":\n");
            keys.forEach(key -> text.append("  ").append(Json.text(key)).append(":\n"));
        });
        return text.toString();
    }
}
