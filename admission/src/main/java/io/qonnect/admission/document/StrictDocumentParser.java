package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Parses all YAML, and all JSON that comes from outside. Input must be UTF-8, at most 32 levels deep, and at most 1 MiB
 * both as written and when converted to JSON. Aliases, anchors, tags, merge keys and duplicate keys are rejected, and
 * plain scalars follow YAML 1.2. Manifests are the exception: as with kubectl, they may have aliases, anchors, merge
 * keys and YAML 1.1 words ({@link AmbiguousScalar}).
 */
public final class StrictDocumentParser {
    /** Maximum size in bytes, both of the input and of its JSON form. */
    public static final int LIMIT = 1024 * 1024;

    /** Maximum number of lines. Many short lines cost the parser more than their size in bytes suggests. */
    private static final int MAX_LINES = 100_000;

    private static final int MAX_DOCUMENTS = 100;

    /** Maximum number of documents in a user's manifest file. More objects would not fit into an application. */
    private static final int MAX_IN_FILE = 5_000;

    private StrictDocumentParser() {}

    /**
     * Parses exactly one JSON or strict YAML 1.2 document. Anchors, aliases and merge keys are rejected everywhere in
     * it.
     */
    public static ReadResult<LocatedValue> read(byte[] bytes) {
        ReadResult<List<LocatedValue>> all = read(bytes, 1, ManifestSection.NOWHERE);
        return all.then(documents -> ReadResult.ok(documents.get(0)));
    }

    /** Reads a text of one or more manifests, at most 100 documents; empty ones are left out. */
    public static ReadResult<List<LocatedValue>> readAll(byte[] bytes) {
        return read(bytes, MAX_DOCUMENTS, ManifestSection.EVERYWHERE);
    }

    /** Reads a file of manifests before it is published: as {@link #readAll}, with up to 5,000 documents. */
    public static ReadResult<List<LocatedValue>> readFile(byte[] bytes) {
        return read(bytes, MAX_IN_FILE, ManifestSection.EVERYWHERE);
    }

    /**
     * Parses exactly one document, which may be an application. Returns whatever could be parsed, along with the
     * problems.
     */
    public static DocumentParseResult inspect(byte[] bytes) {
        ProblemCollector problems = new ProblemCollector();
        List<LocatedValue> documents = read(bytes, 1, ManifestSection.OF_APPLICATION, problems);
        Optional<Problem> encrypted = documents.stream().findFirst().flatMap(SopsDetector::problem);
        if (encrypted.isPresent()) {
            return new DocumentParseResult(null, List.of(encrypted.get()));
        }
        return new DocumentParseResult(documents.isEmpty() ? null : documents.get(0), problems.list());
    }

    private static ReadResult<List<LocatedValue>> read(byte[] bytes, int maxDocuments, ManifestSection manifests) {
        ProblemCollector problems = new ProblemCollector();
        List<LocatedValue> documents = read(bytes, maxDocuments, manifests, problems);
        return problems.isEmpty() ? ReadResult.ok(documents) : ReadResult.refused(problems.list());
    }

    private static List<LocatedValue> read(
            byte[] bytes, int maxDocuments, ManifestSection manifests, ProblemCollector problems) {
        if (bytes.length > LIMIT) {
            problems.add(document(
                    ErrorCodes.TOO_LARGE,
                    "is " + bytes.length + " bytes long",
                    "at most " + LIMIT + " bytes are read",
                    "Make it smaller"));
            return List.of();
        }
        Optional<String> text = TextDecoder.decode(bytes, problems);
        if (text.isEmpty()) {
            return List.of();
        }
        long lines = text.get().chars().filter(c -> c == '\n').count();
        if (lines > MAX_LINES) {
            problems.add(document(
                    ErrorCodes.TOO_LARGE,
                    "has " + lines + " lines",
                    "at most " + MAX_LINES + " lines are read",
                    "Make it smaller"));
            return List.of();
        }
        ProblemCollector found = new ProblemCollector();
        List<LocatedValue> documents = parse(text.get(), maxDocuments, manifests, found);
        Optional<Problem> template =
                found.isEmpty() ? Optional.empty() : HelmTemplateDetector.detect(text.get(), found);
        if (template.isPresent()) {
            problems.add(template.get());
            return List.of();
        }
        found.list().forEach(problems::add);
        if (problems.isEmpty()) {
            // without aliases, the JSON form is at most ten times as long as the YAML ({a,b} becomes
            // {"a":null,"b":null}), so a small input needs no size check
            boolean mayGrow = bytes.length > LIMIT / 10 || text.get().indexOf('*') >= 0;
            checkDocuments(documents, mayGrow, problems);
        }
        return documents;
    }

    private static List<LocatedValue> parse(
            String text, int maxDocuments, ManifestSection manifests, ProblemCollector problems) {
        char first = text.isBlank() ? ' ' : text.stripLeading().charAt(0);
        if (first == '{' || first == '[') {
            Optional<List<LocatedValue>> json = JsonDocumentParser.read(text, maxDocuments, problems);
            if (json.isPresent()) {
                return json.get();
            }
        }
        return YamlDocumentParser.read(text, maxDocuments, manifests, problems);
    }

    private static void checkDocuments(List<LocatedValue> documents, boolean mayGrow, ProblemCollector problems) {
        if (documents.isEmpty()) {
            problems.add(document(ErrorCodes.EMPTY, "is empty", "it must hold a value", "Write the document"));
        }
        if (mayGrow) {
            long out = 0;
            int counted = 0;
            // stop counting at the size limit, because aliases can expand every single document up to that limit
            while (counted < documents.size() && out <= LIMIT) {
                out += size(documents.get(counted++).value());
            }
            if (out > LIMIT) {
                problems.add(document(
                        ErrorCodes.TOO_LARGE,
                        (counted < documents.size() ? "is more than " : "is ") + out + " bytes long as JSON",
                        "at most " + LIMIT + " bytes are taken",
                        "Make it smaller"));
            }
        }
    }

    private static long size(JsonNode value) {
        return value.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    private static Problem document(String code, String found, String allowed, String fix) {
        return Problem.ofDocument(code, found, allowed, fix);
    }
}
