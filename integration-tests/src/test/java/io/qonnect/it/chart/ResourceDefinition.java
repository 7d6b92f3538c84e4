package io.qonnect.it.chart;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * Derives the CustomResourceDefinition from the JSON schema of applications. The definition keeps names, types and
 * descriptions, for {@code kubectl explain}. It has no validation rules and prunes no field, so that the application
 * reader sees every mistake and reports it with its own message.
 */
final class ResourceDefinition {
    private static final String KEEP_UNKNOWN = "x-kubernetes-preserve-unknown-fields";

    private final JsonNode schema;

    private ResourceDefinition(JsonNode schema) {
        this.schema = schema;
    }

    static String yaml() throws IOException {
        JsonNode schema = Json.mapper()
                .readTree(
                        Path.of("../kb-topics/schemas/application.schema.json").toFile());
        JsonNode definition = StrictDocumentParser.readAll(Folders.resource(ResourceDefinition.class, "definition.yaml")
                        .getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .get(0)
                .value()
                .deepCopy();
        definition
                .withObject("/spec/versions/0/schema/openAPIV3Schema/properties")
                .set("spec", new ResourceDefinition(schema).structural(schema.at("/properties/spec")));
        return "# Generated from kb-topics/schemas/application.schema.json by GeneratedFilesTest.\n"
                + DisplayFormatter.yaml(definition);
    }

    private ObjectNode structural(JsonNode given) {
        JsonNode rule =
                given.has("$ref") ? schema.at(given.path("$ref").asText().substring(1)) : given;
        ObjectNode field = Json.mapper().createObjectNode();
        String description =
                given.path("description").asText(rule.path("description").asText());
        if (rule.has("enum")) {
            description += " One of "
                    + rule.path("enum").valueStream().map(JsonNode::asText).collect(Collectors.joining(", ")) + ".";
        }
        if (!description.isBlank()) {
            field.put("description", description.strip());
        }
        String type = rule.has("enum") ? "string" : rule.path("type").asText();
        if (!type.isEmpty()) {
            field.put("type", type);
        }
        if (type.equals("array")) {
            field.set("items", structural(rule.path("items")));
        } else if (type.isEmpty() || type.equals("object")) {
            field.put(KEEP_UNKNOWN, true);
        }
        // the fields of a manifest are left out, because Kubernetes' own schemas describe them
        if (!rule.equals(schema.at("/$defs/object"))) {
            rule.path("properties")
                    .properties()
                    .forEach(property -> field.withObjectProperty("properties")
                            .set(property.getKey(), structural(property.getValue())));
        }
        return field;
    }
}
