package io.qonnect.admission.application;

import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Inlines the manifest files of an application in the QONNECT research paper's format, which must be done before
 * publishing. The fields {@code cloud_svc}, {@code fog_svc} and {@code edge_svc} name one file for each tier. The
 * default file name is the field's name plus {@code .yaml}.
 */
public final class PaperFormatFileInliner {
    private final ValueChecks checks = new ValueChecks(new ProblemCollector());
    private final Function<String, Optional<byte[]>> files;

    private PaperFormatFileInliner(Function<String, Optional<byte[]>> files) {
        this.files = files;
    }

    /**
     * Returns the document with the objects of its files inlined, and the problems found so far. A document in another
     * format is returned unchanged.
     *
     * @param files gives the content of a file by its name as written; empty = no such file may be read
     */
    public static DocumentParseResult inline(
            DocumentParseResult application, Function<String, Optional<byte[]>> files) {
        LocatedValue document = application.orNull();
        if (document == null || !PaperFormatConverter.is(document)) {
            return application;
        }
        PaperFormatFileInliner inliner = new PaperFormatFileInliner(files);
        LocatedValue whole = document;
        for (Tier tier : PaperFormatTier.TIERS) {
            Optional<LocatedValue> objects = inliner.objects(document, PaperFormatTier.fieldOf(tier));
            whole = objects.isPresent() ? whole.with(PaperFormatTier.fieldOf(tier), objects.get()) : whole;
        }
        List<Problem> problems = new ArrayList<>(application.problems());
        problems.addAll(inliner.checks.problems().list());
        return new DocumentParseResult(whole, problems);
    }

    private Optional<LocatedValue> objects(LocatedValue document, String field) {
        Optional<LocatedValue> named = document.field(field);
        if (named.isEmpty()) {
            String file = field + ".yaml";
            return files.apply(file).map(content -> list(document, file, content));
        }
        String text = named.get().value().asText();
        if (!named.get().value().isTextual() || !PaperFormatTier.isFile(text)) {
            return Optional.empty();
        }
        Optional<byte[]> content = files.apply(text.strip());
        if (content.isEmpty()) {
            checks.add(named.get()
                    .wrong(
                            ErrorCodes.NO_FILE,
                            "it must be a file beside the application or below it",
                            "Correct the name, or add the file"));
            return Optional.of(named.get().list(List.of()));
        }
        return Optional.of(list(named.get(), text.strip(), content.get()));
    }

    private LocatedValue list(LocatedValue at, String file, byte[] content) {
        ReadResult<List<LocatedValue>> documents = StrictDocumentParser.readFile(content);
        documents.problems().forEach(p -> checks.add(p.withFile(file)));
        return at.list(documents.value().orElse(List.of()).stream()
                .map(d -> d.withFile(file))
                .toList());
    }
}
