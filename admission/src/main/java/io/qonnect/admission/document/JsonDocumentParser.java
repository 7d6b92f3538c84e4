package io.qonnect.admission.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.kb.problem.ProblemCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses JSON with a JSON parser, because JSON allows tabs, long keys and a line break before a colon, and YAML does
 * not. Several documents may follow each other, with or without lines of {@code ---} between them.
 */
final class JsonDocumentParser {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^---[ \\t\\r]*$");

    private JsonDocumentParser() {}

    /**
     * Returns the parsed documents, or an empty list if a limit was exceeded. If the text is not JSON, returns an empty
     * Optional and records no problem.
     */
    static Optional<List<LocatedValue>> read(String text, int maxDocuments, ProblemCollector problems) {
        ProblemCollector found = new ProblemCollector();
        List<LocatedValue> documents = new ArrayList<>();
        boolean secret = SecretDetector.mayBeIn(text);
        DocumentTreeBuilder tree = new DocumentTreeBuilder(found, ManifestSection.NOWHERE, secret);
        try (JsonParser parser = FACTORY.createParser(withoutSeparators(text))) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (tree.complete()) {
                    documents.add(tree.document());
                    tree = new DocumentTreeBuilder(found, ManifestSection.NOWHERE, secret);
                }
                if (documents.size() == maxDocuments) {
                    return Optional.empty();
                }
                handleToken(parser, token, tree);
                if (tree.stopped()) {
                    break;
                }
            }
        } catch (JsonProcessingException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("reading from memory cannot fail", e);
        }
        found.list().forEach(problems::add);
        if (tree.stopped()) {
            return Optional.of(List.of());
        }
        documents.add(tree.document());
        return Optional.of(documents);
    }

    /** Blanks out {@code ---} lines. This is safe because a JSON string cannot span lines. */
    private static String withoutSeparators(String text) {
        return text.contains("\n---") ? SEPARATOR.matcher(text).replaceAll("   ") : text;
    }

    private static void handleToken(JsonParser parser, JsonToken token, DocumentTreeBuilder tree) throws IOException {
        int line = parser.currentTokenLocation().getLineNr();
        int column = parser.currentTokenLocation().getColumnNr();
        switch (token) {
            case START_OBJECT -> tree.startObject(line, column, null);
            case START_ARRAY -> tree.startArray(line, column, null);
            case END_OBJECT, END_ARRAY -> tree.end();
            case FIELD_NAME -> tree.key(parser.currentName(), line, column);
            case VALUE_STRING -> tree.scalar(TextNode.valueOf(parser.getText()), line, column, null);
            case VALUE_TRUE, VALUE_FALSE ->
                tree.scalar(BooleanNode.valueOf(token == JsonToken.VALUE_TRUE), line, column, null);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser.getText(), token, tree, line, column);
            default -> tree.scalar(NullNode.getInstance(), line, column, null);
        }
    }

    private static void number(String text, JsonToken token, DocumentTreeBuilder tree, int line, int column) {
        Optional<JsonNode> value =
                token == JsonToken.VALUE_NUMBER_INT ? YamlCoreSchema.integer(text, 10) : YamlCoreSchema.decimal(text);
        tree.scalar(value.orElse(NullNode.getInstance()), line, column, null);
        if (value.isEmpty()) {
            InvalidNumberReporter.refuse(tree, text, line, column);
        }
    }
}
