package io.qonnect.signals.config;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the YAML file that lists the external sources of metric values. */
public final class MetricSourceFileReader {
    /** Environment variable with the path of the file. */
    public static final String VARIABLE = "QONNECT_SIGNALS_FILE";

    /** Maximum number of sources, limited because each source has its own thread. */
    private static final int MAX_SOURCES = 200;

    private MetricSourceFileReader() {}

    /** Returns the sources, or every problem of the file. Paths in the file are relative to its folder. */
    public static ReadResult<List<MetricSource>> read(Path file) {
        ReadResult<List<MetricSource>> sources =
                bytes(file).then(StrictDocumentParser::read).then(document -> sources(document, file.toAbsolutePath()));
        return sources.isOk()
                ? sources
                : ReadResult.refused(sources.problems().stream()
                        .map(problem -> problem.withFile(file.toString()))
                        .toList());
    }

    private static ReadResult<byte[]> bytes(Path file) {
        // only regular files are accepted, because a pipe could not be read again after a restart
        if (!Files.isRegularFile(file)) {
            return unreadable("is no file");
        }
        try (InputStream content = Files.newInputStream(file)) {
            return ReadResult.ok(content.readNBytes(StrictDocumentParser.LIMIT + 1));
        } catch (IOException failed) {
            return unreadable("cannot be read (" + failed.getClass().getSimpleName() + ")");
        }
    }

    private static ReadResult<byte[]> unreadable(String found) {
        return ReadResult.refused(List.of(Problem.ofDocument(
                ErrorCodes.MISSING,
                found,
                "it must be a YAML file that lists sources",
                "Check the path and its permissions")));
    }

    private static ReadResult<List<MetricSource>> sources(LocatedValue document, Path file) {
        ValueChecks checks = new ValueChecks(new ProblemCollector());
        Map<String, MetricSource> sources = new LinkedHashMap<>();
        if (checks.isObject(document)) {
            checks.fields(document, List.of("sources"), List.of());
            MetricSourceSettingsReader reader = new MetricSourceSettingsReader(checks, file);
            for (LocatedValue item : checks.required(document, "sources", "List the sources under it")
                    .map(list -> items(list, checks))
                    .orElse(List.of())) {
                reader.read(item)
                        .filter(source -> sources.putIfAbsent(source.name(), source) != null)
                        .flatMap(source -> item.field("name"))
                        .ifPresent(name -> checks.add(
                                name.wrong(ErrorCodes.NAME, "another source has this name", "Rename one of them")));
            }
        }
        return checks.problems().isEmpty()
                ? ReadResult.ok(List.copyOf(sources.values()))
                : ReadResult.refused(checks.problems().list());
    }

    private static List<LocatedValue> items(LocatedValue list, ValueChecks checks) {
        List<LocatedValue> items = checks.items(list);
        if (items.size() > MAX_SOURCES) {
            checks.add(list.problem(
                    ErrorCodes.VALUE,
                    "has " + items.size() + " entries",
                    "one process runs at most " + MAX_SOURCES,
                    "Use clusterLabel or selector, so that one source serves many clusters"));
            return List.of();
        }
        return items;
    }
}
