package io.qonnect.admission.application;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A place where a JSON schema allows a plain value.
 *
 * @param steps the names that lead there; {@code *} is any item or key, and a step that starts with {@code ^} is a pattern
 */
record SchemaProperty(List<String> steps, JsonNode schema) {
    /** The definition of a Kubernetes object, which counts as one value. */
    private static final String MANIFEST = "#/$defs/object";

    static List<SchemaProperty> allOf(JsonNode root) {
        return new SchemaProperty(List.of(), root).leaves(root).toList();
    }

    private Stream<SchemaProperty> leaves(JsonNode root) {
        List<SchemaProperty> parts = new ArrayList<>();
        if (schema.has("$ref") && !schema.get("$ref").asText().equals(MANIFEST)) {
            parts.add(new SchemaProperty(
                    steps, root.requiredAt(schema.get("$ref").asText().substring(1))));
        }
        Stream.concat(
                        Stream.of("oneOf", "anyOf", "allOf")
                                .flatMap(keyword -> schema.path(keyword).valueStream()),
                        Stream.of("then", "else").map(schema::path))
                .filter(form -> form.size() > (form.has("required") ? 1 : 0))
                .forEach(form -> parts.add(new SchemaProperty(steps, form)));
        Stream.of("properties", "patternProperties")
                .forEach(keyword -> schema.path(keyword).forEachEntry((name, part) -> parts.add(child(name, part))));
        Stream.of("items", "additionalProperties")
                .map(schema::path)
                .filter(JsonNode::isObject)
                .forEach(part -> parts.add(child("*", part)));
        return parts.isEmpty() ? Stream.of(this) : parts.stream().flatMap(part -> part.leaves(root));
    }

    private SchemaProperty child(String step, JsonNode part) {
        return new SchemaProperty(Stream.concat(steps.stream(), Stream.of(step)).toList(), part);
    }

    String name() {
        return steps.stream().map(step -> step.startsWith("^") ? "*" : step).collect(Collectors.joining("."));
    }

    /** Returns the values that the schema lists. */
    List<JsonNode> listedValues() {
        return schema.has("const")
                ? List.of(schema.get("const"))
                : schema.path("enum").valueStream().toList();
    }

    /** Returns the places where a document has this property. */
    List<JsonPointer> placesIn(JsonNode document) {
        Stream<JsonPointer> places = Stream.of(JsonPointer.empty());
        for (String step : steps) {
            places = places.flatMap(place -> keys(document.at(place))
                    .filter(key -> step.startsWith("^") ? key.matches(step) : step.equals("*") || step.equals(key))
                    .map(place::appendProperty));
        }
        boolean container = schema.has("$ref") || schema.path("type").asText().matches("object|array");
        return places.filter(place -> document.at(place).isContainerNode() == container)
                .toList();
    }

    private static Stream<String> keys(JsonNode node) {
        return node.isArray()
                ? IntStream.range(0, node.size()).mapToObj(String::valueOf)
                : node.propertyStream().map(Map.Entry::getKey);
    }
}
