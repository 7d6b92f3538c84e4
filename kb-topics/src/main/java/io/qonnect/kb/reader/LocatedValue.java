package io.qonnect.kb.reader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A parsed value with its path, line and column. */
public final class LocatedValue {
    /** Codes of problems that a value may have because of one character. */
    private static final Set<String> OF_VALUES = Set.of(Checks.TYPE, Checks.VALUE, Checks.NAME, "UNIT", "QUANTITY");

    private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z0-9_-]+");

    private static final Set<String> DESCRIBE_SECRET = Set.of("apiVersion", "kind", "metadata", "type", "immutable");

    private final JsonNode value;
    private final Place place;
    private final @Nullable LocatedValue parent;
    private final String key;
    private final int index;

    private LocatedValue(JsonNode value, Place place, @Nullable LocatedValue parent, String key, int index) {
        this.value = value;
        this.place = place;
        this.parent = parent;
        this.key = key;
        this.index = index;
    }

    static LocatedValue root(JsonNode value, Place place) {
        return new LocatedValue(value, place, null, "", -1);
    }

    public JsonNode value() {
        return value;
    }

    public int line() {
        return place.line();
    }

    public int column() {
        return place.column();
    }

    private @Nullable String file() {
        return place.file() != null || parent == null ? place.file() : parent.file();
    }

    /** The key under which it stands; empty for the document and for items of lists. */
    public String key() {
        return key;
    }

    /** Such as {@code spec.components[0].replicas}; empty for the document. */
    public String path() {
        if (parent == null) {
            return "";
        }
        if (index >= 0) {
            return parent.path() + "[" + index + "]";
        }
        return isSecret() ? SecretText.child(parent.path(), key, parent.isInSecretValue()) : child(parent.path(), key);
    }

    /** Whether messages must not quote this value: it is in a Secret, and is none of the fields that describe the Secret. */
    public boolean isSecret() {
        if (parent == null) {
            return false;
        }
        return parent.isSecretObject() ? !DESCRIBE_SECRET.contains(key) : parent.isSecret();
    }

    private boolean isSecretObject() {
        return value.path("kind").asText().equalsIgnoreCase("Secret") && !isSecret();
    }

    private boolean isInSecretValue() {
        return parent != null && parent.isSecret();
    }

    /** A field of an object; empty when absent or null, or when this is not an object. */
    public Optional<LocatedValue> field(String name) {
        JsonNode child = value.get(name);
        return child == null || child.isNull() ? Optional.empty() : Optional.of(child(name, child));
    }

    /** The fields of an object in order, null ones too; none when this is not an object. */
    public List<LocatedValue> fields() {
        List<LocatedValue> all = new ArrayList<>();
        value.properties().forEach(e -> all.add(child(e.getKey(), e.getValue())));
        return all;
    }

    /** Returns this object without one of its fields. */
    public LocatedValue without(String name) {
        if (!value.has(name)) {
            return this;
        }
        ObjectNode rest = fieldsBut(name);
        return new LocatedValue(rest, place, parent, key, index);
    }

    /** Returns this object with one of its fields set; the value keeps its place. */
    public LocatedValue with(String name, LocatedValue child) {
        ObjectNode all = fieldsBut(name);
        all.set(name, child.value);
        Place wider = place.in(place.file());
        wider.fields().put(name, child.place);
        return new LocatedValue(all, wider, parent, key, index);
    }

    /** A list at the place of this value, of values that keep their places. */
    public LocatedValue list(List<LocatedValue> items) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        Place at = new Place(place.line(), place.column());
        items.forEach(item -> {
            list.add(item.value);
            at.items().add(item.place);
        });
        return new LocatedValue(list, at, parent, key, index);
    }

    /** Returns this value with the name of a file. */
    public LocatedValue in(String file) {
        return new LocatedValue(value, place.in(file), parent, key, index);
    }

    /** Another value at the place of this one; lists in it need places of their own: see {@link #list}. */
    public LocatedValue another(JsonNode other) {
        Place at = new Place(place.line(), place.column());
        return new LocatedValue(other, at.in(place.file()), parent, key, index);
    }

    /** A value of the same fields and items as this one, each at its place here. */
    public LocatedValue alike(JsonNode other) {
        return new LocatedValue(other, place, parent, key, index);
    }

    /** Returns this value with every text replaced, except for the names of fields. */
    public LocatedValue mapTexts(UnaryOperator<String> replacement) {
        return new LocatedValue(map(value, replacement), place, parent, key, index);
    }

    private static JsonNode map(JsonNode node, UnaryOperator<String> replacement) {
        if (node.isTextual()) {
            String replaced = replacement.apply(node.textValue());
            return replaced.equals(node.textValue()) ? node : JsonNodeFactory.instance.textNode(replaced);
        }
        if (node.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            node.properties().forEach(e -> copy.set(e.getKey(), map(e.getValue(), replacement)));
            return copy;
        }
        if (node.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            node.forEach(item -> copy.add(map(item, replacement)));
            return copy;
        }
        return node;
    }

    private ObjectNode fieldsBut(String name) {
        ObjectNode rest = JsonNodeFactory.instance.objectNode();
        value.properties().stream()
                .filter(e -> !e.getKey().equals(name))
                .forEach(e -> rest.set(e.getKey(), e.getValue()));
        return rest;
    }

    /** The items of a list in order; none when this is not a list. */
    public List<LocatedValue> items() {
        List<LocatedValue> all = new ArrayList<>();
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                all.add(new LocatedValue(value.get(i), place.items().get(i), this, "", i));
            }
        }
        return all;
    }

    /** That a field is missing here. */
    Problem missing(String name, String fix) {
        String path = child(path(), name);
        return new Problem(Checks.MISSING, path, line(), column(), "is missing", "it must be given", fix, file());
    }

    /** A problem of this value. */
    public Problem problem(String code, String found, String allowed, String fix) {
        String remedy = OF_VALUES.contains(code) && value.isTextual()
                ? SafeText.falseSpace(value.textValue()).orElse(fix)
                : fix;
        return new Problem(code, path(), line(), column(), found, allowed, remedy, file());
    }

    /** A problem of this value that begins with the value itself, such as {@code is "three"}. */
    public Problem wrong(String code, String allowed, String fix) {
        return problem(code, "is " + shown(), allowed, fix);
    }

    /** The value as messages show it. Of a Secret's value, and of a text with a Secret in it, only the type is shown. */
    public String shown() {
        if (value.isValueNode() && !value.isNull() && (isSecret() || SecretText.mayBeIn(value.asText()))) {
            JsonNode typed = value instanceof UnquotedWord word && !word.isText() ? word.older() : value;
            return typed.isTextual() ? "a text" : typed.isBoolean() ? "a truth value" : "a number";
        }
        if (value instanceof UnquotedWord word && !word.isText()) {
            return SafeText.plain(word.textValue());
        }
        if (value.isTextual()) {
            return SafeText.quoted(value.textValue());
        }
        if (value.isObject()) {
            return "an object";
        }
        return value.isArray() ? "a list" : SafeText.plain(value.asText());
    }

    private LocatedValue child(String name, JsonNode child) {
        Place at = place.fields().get(name);
        return new LocatedValue(child, at == null ? place : at, this, name, -1);
    }

    static String child(String path, String key) {
        if (!PLAIN_KEY.matcher(key).matches()) {
            return path + "[" + SafeText.quoted(key) + "]";
        }
        String shown = SafeText.plain(key);
        return path.isEmpty() ? shown : path + "." + shown;
    }
}
