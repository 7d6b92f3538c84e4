package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the anchored values of a YAML document for later aliases. */
final class YamlAnchors {
    private final Map<String, AnchoredValue> byName = new HashMap<>();

    /** A value with an anchor. */
    static final class AnchoredValue {
        private final JsonNode node;
        private final SourcePosition position;
        private @Nullable Size size;

        AnchoredValue(JsonNode node, SourcePosition position) {
            this.node = node;
            this.position = position;
        }

        JsonNode node() {
            return node;
        }

        SourcePosition place() {
            return position;
        }

        /** Returns the size that each alias of this value adds to the document. */
        Size size() {
            Size counted = size == null ? Size.of(node) : size;
            size = counted;
            return counted;
        }
    }

    /**
     * The size of a value, including all nested values.
     *
     * @param values number of values
     * @param characters number of characters in all keys and strings
     * @param depth number of nesting levels of lists and objects
     */
    record Size(int values, long characters, int depth) {
        static Size of(JsonNode node) {
            int values = 1;
            long characters = node.isTextual() ? node.textValue().length() : 0;
            int below = 0;
            for (JsonNode child : node) {
                Size size = of(child);
                values += size.values;
                characters += size.characters;
                below = Math.max(below, size.depth);
            }
            if (node.isObject()) {
                characters += node.properties().stream()
                        .mapToLong(field -> field.getKey().length())
                        .sum();
            }
            return new Size(values, characters, node.isContainerNode() ? below + 1 : 0);
        }
    }

    /** Registers a fully parsed value under its anchor, replacing any earlier value with the same anchor. */
    void add(@Nullable String anchor, JsonNode node, SourcePosition position) {
        if (anchor != null) {
            byName.put(anchor, new AnchoredValue(node, position));
        }
    }

    Optional<AnchoredValue> find(String anchor) {
        return Optional.ofNullable(byName.get(anchor));
    }
}
