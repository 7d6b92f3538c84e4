package io.qonnect.testbed.bench.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ManifestFileInliner;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.bench.observe.WatchedObjectKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Generates instances of the Bookinfo example, each in its own namespace. The instances cycle through the example's
 * three objectives: energy, cost and performance. Resource requests are minimal, so that many instances fit on the
 * testbed's clusters.
 */
public final class BookinfoWorkload implements Workload {
    private static final List<String> FILES =
            List.of("application.yaml", "application-cost.yaml", "application-performance.yaml");

    private final String prefix = Workload.freshPrefix();
    private final List<JsonNode> wishes;

    private BookinfoWorkload(List<JsonNode> wishes) {
        this.wishes = wishes;
    }

    /** Reads the application from the folder {@code examples/bookinfo}. */
    public static BookinfoWorkload of(Path folder) {
        return new BookinfoWorkload(FILES.stream().map(f -> read(folder, f)).toList());
    }

    /** Returns a workload whose applications all minimize the given metric. */
    public BookinfoWorkload minimizing(String metric) {
        ObjectNode wish = wishes.get(0).deepCopy();
        wish.withObject("spec")
                .putObject("qos")
                .put("algorithm", RankingAlgorithm.Proportional.name())
                .putObject("weights")
                .put(metric, 1);
        return new BookinfoWorkload(List.of(wish));
    }

    private static JsonNode read(Path folder, String file) {
        try {
            var document = StrictDocumentParser.inspect(Files.readAllBytes(folder.resolve(file)));
            JsonNode whole = ManifestFileInliner.inline(document, name -> content(folder.resolve(name)))
                    .document()
                    .orElseThrow(() -> new IllegalStateException(file + " cannot be read"))
                    .value();
            whole.findValues("requests")
                    .forEach(r -> ((ObjectNode) r).put("cpu", "1m").put("memory", "1Mi"));
            return whole;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<byte[]> content(Path file) {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String prefix() {
        return prefix;
    }

    @Override
    public AppKey key(int i) {
        return new AppKey(prefix + "-" + i, "bookinfo");
    }

    @Override
    public byte[] spec(int i) {
        ObjectNode document = wishes.get(i % wishes.size()).deepCopy();
        document.withObject("metadata").put("namespace", key(i).namespace());
        return Json.bytes(document);
    }

    @Override
    public Map<WatchedObjectKind, Integer> objectsPerApplication() {
        Map<WatchedObjectKind, Integer> counts = new EnumMap<>(WatchedObjectKind.class);
        wishes.get(0)
                .findValues("manifests")
                .forEach(list -> list.forEach(m ->
                        counts.merge(WatchedObjectKind.valueOf(m.path("kind").asText()), 1, Integer::sum)));
        return counts;
    }
}
