package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The annotation in which an application's document lists its generated values. The list is not stored, so an export or
 * a rollback publishes exactly the values that it has.
 */
public final class GeneratedValueAnnotation {
    public static final String KEY = "qonnect.io/generated-values";

    private static final String ANNOTATIONS = "/metadata/annotations";

    /** Bounds the work that one document gives Intake. */
    private static final int MAX_VALUES = 2_000;

    private GeneratedValueAnnotation() {}

    /** Returns the generated values of a document that the reader accepts. */
    public static List<GeneratedValue> read(JsonNode document) {
        JsonNode annotation = document.at(ANNOTATIONS).path(KEY);
        return annotation.isTextual() ? parse(annotation).orElse(List.of()) : List.of();
    }

    /** Returns a copy of a document that lists exactly the given values. */
    public static JsonNode with(JsonNode document, List<GeneratedValue> values) {
        JsonNode copy = document.deepCopy();
        if (!values.isEmpty()) {
            copy.withObject(ANNOTATIONS).put(KEY, Json.text(values));
        } else if (copy.at(ANNOTATIONS) instanceof ObjectNode annotations) {
            annotations.remove(KEY);
        }
        return copy;
    }

    /** Records a problem for a damaged list, since ignoring the list would replace passwords. */
    static void check(LocatedValue document, ValueChecks checks) {
        document.field("metadata")
                .flatMap(metadata -> metadata.field("annotations"))
                .flatMap(annotations -> annotations.field(KEY))
                .filter(at -> parse(at.value()).isEmpty())
                .ifPresent(at -> checks.add(at.problem(
                        ErrorCodes.VALUE,
                        "is not a list of at most " + MAX_VALUES + " generated values",
                        "it must stay as `qonnect publish` wrote it",
                        "Render the chart again, or remove the annotation to publish the document's own values")));
    }

    private static Optional<List<GeneratedValue>> parse(JsonNode annotation) {
        return Json.tryRead(annotation.asText().getBytes(StandardCharsets.UTF_8), GeneratedValue[].class)
                .map(Arrays::asList)
                .filter(values -> values.size() <= MAX_VALUES && !values.contains(null));
    }
}
