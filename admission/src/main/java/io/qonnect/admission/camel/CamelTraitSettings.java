package io.qonnect.admission.camel;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Every setting of a trait that an Integration or Pipe contains, wherever it is written. Versions of Camel K differ in
 * which place wins, so a check must see all values of a property and not only the one that wins today.
 */
final class CamelTraitSettings {
    private static final String ANNOTATION = "trait.camel.apache.org/";

    /** The values by trait and property. */
    private final Map<String, Map<String, List<JsonNode>>> values = new TreeMap<>();

    CamelTraitSettings(JsonNode object) {
        for (JsonNode traits : List.of(object.at("/spec/traits"), object.at("/spec/integration/traits"))) {
            for (Map.Entry<String, JsonNode> trait : traits.properties()) {
                if (trait.getKey().equals("addons")) {
                    trait.getValue().properties().forEach(addon -> addTrait(addon.getKey(), addon.getValue()));
                } else {
                    addTrait(trait.getKey(), trait.getValue());
                }
            }
        }
        for (Map.Entry<String, JsonNode> annotation :
                object.at("/metadata/annotations").properties()) {
            if (annotation.getKey().startsWith(ANNOTATION)) {
                addAnnotation(annotation.getKey().substring(ANNOTATION.length()), annotation.getValue());
            }
        }
    }

    /** Returns the traits that have a setting other than {@code enabled: false}. */
    List<String> usedTraits() {
        return values.keySet().stream()
                .filter(trait -> !properties(trait).equals(Set.of("enabled"))
                        || !texts(trait, "enabled").stream().allMatch("false"::equals))
                .toList();
    }

    /** Returns the properties that are set, in lower case and without dashes, as Camel K ignores both differences. */
    Set<String> properties(String trait) {
        return values.getOrDefault(trait, Map.of()).keySet();
    }

    List<JsonNode> values(String trait, String property) {
        return values.getOrDefault(trait, Map.of()).getOrDefault(property, List.of());
    }

    /** Returns the values of a property as text, with each item of a list as a value of its own. */
    List<String> texts(String trait, String property) {
        return values(trait, property).stream()
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .map(JsonNode::asText)
                .toList();
    }

    /** Adds the properties of a trait, and those under its deprecated field {@code configuration}. */
    private void addTrait(String trait, JsonNode properties) {
        values.computeIfAbsent(trait, name -> new TreeMap<>());
        for (Map.Entry<String, JsonNode> property : properties.properties()) {
            if (property.getKey().equals("configuration") && property.getValue().isObject()) {
                addTrait(trait, property.getValue());
            } else {
                add(trait, property.getKey(), property.getValue());
            }
        }
    }

    /** Adds {@code TRAIT.PROPERTY}, or {@code TRAIT.PROPERTY.KEY} for an entry of a map. */
    private void addAnnotation(String name, JsonNode text) {
        String[] parts = name.split("\\.", 3);
        JsonNode value =
                parts.length == 3 ? JsonNodeFactory.instance.objectNode().set(parts[2], text) : listOrText(text);
        add(parts[0], parts.length > 1 ? parts[1] : "", value);
    }

    /** Reads the JSON list that an annotation may hold. Camel K refuses a malformed one, so it can stay text. */
    private static JsonNode listOrText(JsonNode text) {
        if (!text.asText().startsWith("[")) {
            return text;
        }
        try {
            return Json.mapper().readTree(text.asText());
        } catch (JsonProcessingException malformed) {
            return text;
        }
    }

    private void add(String trait, String property, JsonNode value) {
        // upper case first, because Go also matches the long s and the Kelvin sign to their ASCII letters
        String name = property.replace("-", "").toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
        values.computeIfAbsent(trait, key -> new TreeMap<>())
                .computeIfAbsent(name, key -> new ArrayList<>())
                .add(value);
    }
}
