package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationLabels;
import io.qonnect.admission.application.MoveAnnotations;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses Application resources token by token. An API server accepts objects that are nested 10,000 levels deep, which
 * a tree parser rejects. One such object must not make the whole list of resources unreadable for all tenants.
 */
public final class ResourceParser {
    /**
     * The maximum nesting depth: the API server's limit, plus a margin for the list or AdmissionReview that encloses an
     * object.
     */
    private static final int MAX_DEPTH = 10_100;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    /** A callback for one field of a JSON object. It is called with the parser positioned at the field's value. */
    @FunctionalInterface
    public interface FieldReader {
        void read(String name) throws IOException;
    }

    private final JsonParser in;
    private final ObjectNode metadata = Json.mapper().createObjectNode();
    private String spec = "{}";
    private @Nullable String deletionPolicy;
    private @Nullable String specManager;
    private ResourceStatus status = ResourceStatus.NONE;

    private ResourceParser(JsonParser in) {
        this.in = in;
    }

    /** Returns a parser that is positioned at the first token. */
    public static JsonParser open(InputStream json) throws IOException {
        JsonParser in = JSON.createParser(json);
        in.nextToken();
        return in;
    }

    /** Passes each field of an object to a reader, and skips the values that the reader does not consume. */
    public static void fields(JsonParser in, FieldReader reader) throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            in.skipChildren();
            return;
        }
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            in.nextToken();
            reader.read(name);
            in.skipChildren();
        }
    }

    /**
     * Reads the value at the parser's current position as a tree. Use this only for values whose depth is limited by
     * the API server's schema.
     */
    public static JsonNode tree(JsonParser in) throws IOException {
        return Json.mapper()
                .reader()
                .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(in);
    }

    /** Reads the resource at the parser's current position. */
    public static HubResource resource(JsonParser in) throws IOException {
        ResourceParser parser = new ResourceParser(in);
        fields(in, parser::field);
        return parser.result();
    }

    private void field(String name) throws IOException {
        switch (name) {
            case "metadata" -> fields(in, this::metadataField);
            case "spec" -> spec();
            case "status" -> status = ResourceStatus.of(tree(in));
            default -> {}
        }
    }

    private void metadataField(String name) throws IOException {
        if (name.equals("managedFields")) {
            specManager = SpecManagerFinder.find(in);
        } else {
            metadata.set(name, tree(in));
        }
    }

    private void spec() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            out.writeStartObject();
            fields(in, name -> {
                if (name.equals("deletionPolicy")) {
                    deletionPolicy = in.getText();
                }
                out.writeFieldName(name);
                out.copyCurrentStructure(in);
            });
        }
        spec = text.toString();
    }

    private HubResource result() {
        return new HubResource(
                metadata.path("namespace").asText(),
                metadata.path("name").asText(),
                metadata.path("uid").asText(),
                metadata.path("resourceVersion").asText(),
                metadata.path("generation").asLong(),
                Optional.ofNullable(metadata.path("deletionTimestamp").textValue())
                        .map(Instant::parse)
                        .orElse(null),
                metadata.path("finalizers").valueStream().map(JsonNode::asText).toList(),
                metadata.path("annotations")
                        .propertyStream()
                        .filter(field -> field.getKey().startsWith("qonnect.io/")
                                || field.getKey().startsWith(MoveAnnotations.PREFIX))
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, field -> field.getValue().asText())),
                ApplicationLabels.of(metadata.path("labels")).kept(),
                metadata.path("annotations").isObject(),
                metadata.path("labels").has("velero.io/restore-name"),
                specManager,
                deletionPolicy,
                spec,
                status);
    }
}
