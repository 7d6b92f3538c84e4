package io.qonnect.kb.reader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An object or list that the parser has not closed yet. */
final class OpenContainer {
    private final JsonNode node;
    private final Place place;
    private final @Nullable String anchor;

    /** Fields that a merge key brought, which may be given again. */
    private final Set<String> merged = new HashSet<>(0);

    private @Nullable String key;
    private @Nullable String lastKey;
    private boolean merges;
    private Place keyPlace = new Place(1, 1);

    OpenContainer(JsonNode node, Place place, @Nullable String anchor) {
        this.node = node;
        this.place = place;
        this.anchor = anchor;
    }

    JsonNode node() {
        return node;
    }

    Place place() {
        return place;
    }

    /** The name by which an alias means it; null = none. */
    @Nullable
    String anchor() {
        return anchor;
    }

    boolean expectsKey() {
        return node.isObject() && key == null;
    }

    /** The key whose value comes next or came last; empty in a list. */
    String shownKey() {
        String shown = key == null ? lastKey : key;
        return shown == null ? "" : shown;
    }

    /** Takes the key of the next value and returns the place of an earlier one of that name; null = there is none. */
    @Nullable
    Place key(String name, Place at) {
        key = name;
        keyPlace = at;
        merges = false;
        return merged.remove(name) ? null : place.fields().get(name);
    }

    /** Has the fields of the next value put here in place of that value. */
    void mergeNext(Place at) {
        key = "<<";
        keyPlace = at;
        merges = true;
    }

    /** Whether the next value is to be merged. */
    boolean merges() {
        return merges;
    }

    /** Ends a merge key whose value is no field. */
    void merge(Iterable<Merged> objects) {
        ObjectNode here = (ObjectNode) node;
        for (Merged object : objects) {
            object.node().properties().forEach(field -> {
                here.set(field.getKey(), field.getValue());
                Place from = object.place().fields().get(field.getKey());
                place.fields().put(field.getKey(), from == null ? keyPlace : from);
                merged.add(field.getKey());
            });
        }
        lastKey = key;
        key = null;
        merges = false;
    }

    /** An object whose fields are merged, and where it stands. */
    record Merged(JsonNode node, Place place) {}

    /** Takes a value, and returns its place. */
    Place put(JsonNode value, int line, int column) {
        if (node instanceof ArrayNode list) {
            Place at = new Place(line, column);
            list.add(value);
            place.items().add(at);
            return at;
        }
        String under = key;
        if (under == null) {
            throw new IllegalStateException("a value of an object needs a key before it");
        }
        ((ObjectNode) node).set(under, value);
        place.fields().put(under, keyPlace);
        lastKey = under;
        key = null;
        return keyPlace;
    }
}
