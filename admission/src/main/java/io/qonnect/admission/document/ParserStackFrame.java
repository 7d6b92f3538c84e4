package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An object or list that the parser has not closed yet. */
final class ParserStackFrame {
    private final JsonNode node;
    private final SourcePosition place;
    private final @Nullable String anchor;

    /** Names of the fields that a merge key added. Overriding one of them is not a duplicate key. */
    private final Set<String> merged = new HashSet<>(0);

    private @Nullable String key;
    private @Nullable String lastKey;
    private boolean merges;
    private SourcePosition keyPosition = new SourcePosition(1, 1);

    ParserStackFrame(JsonNode node, SourcePosition place, @Nullable String anchor) {
        this.node = node;
        this.place = place;
        this.anchor = anchor;
    }

    JsonNode node() {
        return node;
    }

    SourcePosition place() {
        return place;
    }

    /** Returns the anchor name of this container; null = none. */
    @Nullable
    String anchor() {
        return anchor;
    }

    boolean expectsKey() {
        return node.isObject() && key == null;
    }

    /** Returns the current key, or the previous key if no value is pending; empty in a list. */
    String currentKey() {
        String shown = key == null ? lastKey : key;
        return shown == null ? "" : shown;
    }

    /**
     * Sets the key of the next value. Returns the position of an earlier key with the same name; null = no duplicate.
     */
    @Nullable
    SourcePosition key(String name, SourcePosition at) {
        key = name;
        keyPosition = at;
        merges = false;
        return merged.remove(name) ? null : place.fields().get(name);
    }

    /** Notes a YAML merge key ({@code <<}), so that the fields of the next value are copied into this object. */
    void mergeNext(SourcePosition at) {
        key = "<<";
        keyPosition = at;
        merges = true;
    }

    /** Whether the next value belongs to a YAML merge key ({@code <<}). */
    boolean merges() {
        return merges;
    }

    /** Completes a merge key by copying the fields of the given objects into this object. */
    void merge(Iterable<MergeSource> objects) {
        ObjectNode target = (ObjectNode) node;
        for (MergeSource object : objects) {
            object.node().properties().forEach(field -> {
                target.set(field.getKey(), field.getValue());
                SourcePosition from = object.place().fields().get(field.getKey());
                place.fields().put(field.getKey(), from == null ? keyPosition : from);
                merged.add(field.getKey());
            });
        }
        lastKey = key;
        key = null;
        merges = false;
    }

    /** An object whose fields are merged, with its source position. */
    record MergeSource(JsonNode node, SourcePosition place) {}

    /** Adds a value to this container, and returns its source position. */
    SourcePosition put(JsonNode value, int line, int column) {
        if (node instanceof ArrayNode list) {
            SourcePosition at = new SourcePosition(line, column);
            list.add(value);
            place.items().add(at);
            return at;
        }
        String under = key;
        if (under == null) {
            throw new IllegalStateException("a value of an object needs a key before it");
        }
        ((ObjectNode) node).set(under, value);
        place.fields().put(under, keyPosition);
        lastKey = under;
        key = null;
        return keyPosition;
    }
}
