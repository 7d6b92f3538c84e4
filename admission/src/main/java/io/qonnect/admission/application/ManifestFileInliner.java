package io.qonnect.admission.application;

import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replaces {@code manifestFiles} by the content of the files, which is needed before publishing. Objects keep their
 * file, line and column for messages.
 */
public final class ManifestFileInliner {
    private final ValueChecks checks = new ValueChecks(new ProblemCollector());
    private final Function<String, Optional<byte[]>> files;

    private ManifestFileInliner(Function<String, Optional<byte[]>> files) {
        this.files = files;
    }

    /**
     * Returns the application with the content of its files, and the problems found so far.
     *
     * @param files gives the content of a file by its name as written; empty = no such file may be read
     */
    public static DocumentParseResult inline(
            DocumentParseResult application, Function<String, Optional<byte[]>> files) {
        DocumentParseResult whole = withFiles(application, files);
        return whole.document()
                .map(document ->
                        new DocumentParseResult(ManifestValueConverter.inApplication(document), whole.problems()))
                .orElse(whole);
    }

    private static DocumentParseResult withFiles(
            DocumentParseResult application, Function<String, Optional<byte[]>> files) {
        LocatedValue document = application.orNull();
        Optional<LocatedValue> spec = application.document().flatMap(d -> d.field("spec"));
        Optional<LocatedValue> components = spec.flatMap(s -> s.field("components"));
        if (document == null
                || components.isEmpty()
                || !components.get().value().isArray()) {
            return application;
        }
        ManifestFileInliner manifestFiles = new ManifestFileInliner(files);
        LocatedValue list = components
                .get()
                .list(components.get().items().stream()
                        .map(manifestFiles::component)
                        .toList());
        List<Problem> problems = new ArrayList<>(application.problems());
        problems.addAll(manifestFiles.checks.problems().list());
        return new DocumentParseResult(document.with("spec", spec.get().with("components", list)), problems);
    }

    private LocatedValue component(LocatedValue component) {
        Optional<LocatedValue> names = component.field("manifestFiles");
        if (names.isEmpty()) {
            return component;
        }
        Optional<LocatedValue> manifests = component.field("manifests");
        List<LocatedValue> objects =
                new ArrayList<>(manifests.map(LocatedValue::items).orElse(List.of()));
        checks.items(names.get())
                .forEach(name -> checks.text(name).ifPresent(file -> objects.addAll(read(name, file))));
        LocatedValue list = manifests.orElse(names.get()).list(objects);
        return component.without("manifestFiles").with("manifests", list);
    }

    private List<LocatedValue> read(LocatedValue name, String file) {
        Optional<byte[]> content = files.apply(file);
        if (content.isEmpty()) {
            checks.add(name.wrong(
                    ErrorCodes.NO_FILE,
                    "it must be a file beside the application or below it",
                    "Correct the name, or add the file. A chart or a folder goes under spec.source"));
            return List.of();
        }
        ReadResult<List<LocatedValue>> documents = StrictDocumentParser.readFile(content.get());
        documents.problems().forEach(p -> checks.add(p.withFile(file)));
        return documents.value().orElse(List.of()).stream()
                .map(d -> d.withFile(file))
                .toList();
    }
}
