package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationLabels;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.ManifestFileInliner;
import io.qonnect.admission.application.PaperFormatFileInliner;
import io.qonnect.admission.document.AmbiguousScalarDetector;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads an application from files: a document, and the manifests that its components name under {@code manifestFiles},
 * or that it has as its {@code source}, which are inlined. File names are relative to the document.
 */
public final class ApplicationFileReader {

    private ApplicationFileReader() {}

    /**
     * An application that is ready to be published.
     *
     * @param application the parsed application
     * @param document the JSON document to publish
     * @param remarks warnings about valid input that may not be intended
     */
    public record PreparedApplication(Application application, JsonNode document, List<String> remarks) {
        public PreparedApplication {
            remarks = List.copyOf(remarks);
        }

        /** Returns this application with its namespace written in the document. Without it, kubectl would choose its own. */
        public PreparedApplication withExplicitNamespace() {
            if (!document.path("metadata").isObject()) {
                return this;
            }
            ObjectNode named = document.deepCopy();
            named.withObject("/metadata").put("namespace", application.key().namespace());
            return new PreparedApplication(application, named, remarks);
        }

        /**
         * Returns this application with {@code spec.adopt} set, which lets it take over existing Kubernetes objects
         * that QONNECT did not create.
         */
        public PreparedApplication adopting() {
            ObjectNode adopting = (document.has("spec")
                            ? document
                            : ApplicationExporter.document(application.key(), application.spec()))
                    .deepCopy();
            adopting.withObject("/spec").put("adopt", true);
            Application read = ApplicationReader.read(Json.bytes(adopting)).orElseThrow();
            return new PreparedApplication(read, adopting, remarks);
        }

        /** Returns the document as JSON bytes, which become the value of the Kafka record. */
        public byte[] bytes() {
            return Json.bytes(document);
        }
    }

    /** Reads a file, or the {@value ClassifiedInputPath#DOCUMENT} of a folder. */
    public static ReadResult<PreparedApplication> read(Path inputPath) {
        return read(inputPath, SourceContext.offline());
    }

    public static ReadResult<PreparedApplication> read(Path inputPath, SourceContext context) {
        Path file = Files.isDirectory(inputPath) ? inputPath.resolve(ClassifiedInputPath.DOCUMENT) : inputPath;
        Path parent = file.toAbsolutePath().getParent();
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, parent == null ? file.toAbsolutePath() : parent, file.toString(), context);
        } catch (IOException e) {
            return ReadResult.refused(List.of(InputProblemFormatter.unreadable(file, e)));
        }
    }

    /** Reads an application from a stream. File names in it are relative to the directory. */
    public static ReadResult<PreparedApplication> read(
            InputStream in, Path directory, String shown, SourceContext context) throws IOException {
        SizeLimitedFileReader sizes = context.bundle().sizes;
        byte[] bytes = sizes.read(in, shown);
        if (ClassifiedInputPath.isKustomization(bytes)) {
            return ReadResult.refused(List.of(InputProblemFormatter.ofKustomization(shown)));
        }
        Collection<String> remarks = new LinkedHashSet<>(AmbiguousScalarDetector.warnings(bytes, shown));
        Function<String, Optional<byte[]>> files = name -> {
            Optional<byte[]> content = content(directory, name, sizes);
            content.ifPresent(c -> remarks.addAll(AmbiguousScalarDetector.warnings(c, name)));
            return content;
        };
        DocumentParseResult written =
                PaperFormatFileInliner.inline(withoutStatus(StrictDocumentParser.inspect(bytes)), files);
        DocumentParseResult inlined = ManifestFileInliner.inline(written, files);
        UnaryOperator<Problem> located = problem -> problem.file() == null ? problem.withFile(shown) : problem;
        Optional<LocatedValue> withSource = inlined.document()
                .filter(document -> document.descendant("spec", "source").isPresent());
        if (withSource.isEmpty()) {
            return parseInlined(inlined, located, sizes, remarks);
        }
        context.bundle().remarks.addAll(remarks);
        return inlined.problems().isEmpty()
                ? new SourceRenderer(withSource.get(), directory, context).render(located)
                : refused(inlined.problems(), located, sizes);
    }

    /**
     * Parses an application after the content of its files was inlined.
     *
     * @param shown adapts the location of a problem for the user
     */
    static ReadResult<PreparedApplication> parseInlined(
            DocumentParseResult inlined,
            UnaryOperator<Problem> shown,
            SizeLimitedFileReader sizes,
            Collection<String> remarks) {
        ReadResult<Application> application = ApplicationReader.read(inlined);
        return application.isOk()
                ? application.then(a -> ReadResult.ok(
                        prepared(a, inlined.document().orElseThrow().value(), remarks)))
                : refused(application.problems(), shown, sizes);
    }

    static ReadResult<PreparedApplication> refused(
            List<Problem> problems, UnaryOperator<Problem> shown, SizeLimitedFileReader sizes) {
        return ReadResult.refused(
                problems.stream().map(shown).map(sizes::withRealSize).toList());
    }

    /** Removes the {@code status} that {@code get app -o yaml} adds to the document. */
    private static DocumentParseResult withoutStatus(DocumentParseResult written) {
        return written.document()
                .filter(document -> document.value().has("status"))
                .map(document -> new DocumentParseResult(document.without("status"), written.problems()))
                .orElse(written);
    }

    /**
     * Returns the content of a file. Tries both Unicode normal forms of the name: macOS may store {@code ü} as two
     * characters, while keyboards produce one.
     */
    private static Optional<byte[]> content(Path directory, String name, SizeLimitedFileReader sizes) {
        return Stream.of(name, Normalizer.normalize(name, Form.NFD), Normalizer.normalize(name, Form.NFC))
                .distinct()
                .flatMap(written -> contentOf(directory, written, name, sizes).stream())
                .findFirst();
    }

    private static Optional<byte[]> contentOf(
            Path directory, String written, String name, SizeLimitedFileReader sizes) {
        try {
            Path file = directory.resolve(written).normalize();
            if (!file.startsWith(directory.normalize())) {
                return Optional.empty();
            }
            try (InputStream in = Files.newInputStream(file)) {
                return Optional.of(sizes.read(in, name));
            }
        } catch (IOException | InvalidPathException e) {
            return Optional.empty(); // the caller reports the error, because it knows where the name occurs
        }
    }

    private static PreparedApplication prepared(
            Application application, JsonNode document, Collection<String> remarks) {
        Optional<String> ignored = document.has("spec")
                ? ApplicationLabels.of(document.at("/metadata/labels")).warning()
                : Optional.empty();
        return new PreparedApplication(
                application,
                document,
                Stream.concat(remarks.stream(), ignored.stream()).toList());
    }
}
