package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A parsed value with its path, line and column. */
public final class LocatedValue {
    /**
     * Codes of errors that a lookalike space, such as a non-breaking one, can cause. If the value contains such a
     * character, {@link #problem} suggests replacing it instead of the usual fix.
     */
    private static final Set<String> VALUE_ERROR_CODES =
            Set.of(ErrorCodes.TYPE, ErrorCodes.VALUE, ErrorCodes.NAME, "UNIT", "QUANTITY");

    private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z0-9_-]+");

    private static final Set<String> DESCRIBE_SECRET = Set.of("apiVersion", "kind", "metadata", "type", "immutable");

    private final JsonNode value;
    private final SourcePosition position;
    private final @Nullable LocatedValue parent;
    private final String key;
    private final int index;

    private LocatedValue(
            JsonNode value, SourcePosition position, @Nullable LocatedValue parent, String key, int index) {
        this.value = value;
        this.position = position;
        this.parent = parent;
        this.key = key;
        this.index = index;
    }

    static LocatedValue root(JsonNode value, SourcePosition position) {
        return new LocatedValue(value, position, null, "", -1);
    }

    /** Wraps a value that comes from no document, such as a stored manifest. All its lines and columns are 0. */
    public static LocatedValue withoutPosition(JsonNode value) {
        return root(value, SourcePosition.unknown(value));
    }

    public JsonNode value() {
        return value;
    }

    public int line() {
        return position.line();
    }

    public int column() {
        return position.column();
    }

    private @Nullable String file() {
        return position.file() != null || parent == null ? position.file() : parent.file();
    }

    /** Returns the key of this value in its parent object; empty for the root and for list items. */
    public String key() {
        return key;
    }

    /** Returns the path of this value, such as {@code spec.components[0].replicas}; empty for the root. */
    public String path() {
        if (parent == null) {
            return "";
        }
        if (index >= 0) {
            return parent.path() + "[" + index + "]";
        }
        return isSecret()
                ? SecretDetector.child(parent.path(), key, parent.isInSecretValue())
                : child(parent.path(), key);
    }

    /**
     * Whether this value is part of a Secret's content, so that messages must not quote it. Returns false for
     * descriptive fields such as {@code metadata} and {@code type}.
     */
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

    /** The value below nested fields; empty when one of them is missing or null. */
    public Optional<LocatedValue> descendant(String... names) {
        Optional<LocatedValue> at = Optional.of(this);
        for (String name : names) {
            at = at.flatMap(parent -> parent.field(name));
        }
        return at;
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
        ObjectNode rest = fieldsExcept(name);
        return new LocatedValue(rest, position, parent, key, index);
    }

    /** Returns a copy of this object with one field set. The field's value keeps its source position. */
    public LocatedValue with(String name, LocatedValue child) {
        ObjectNode all = fieldsExcept(name);
        all.set(name, child.value);
        SourcePosition wider = position.withFile(position.file());
        wider.fields().put(name, child.position);
        return new LocatedValue(all, wider, parent, key, index);
    }

    /** Returns a list at the source position of this value. The items keep their own positions. */
    public LocatedValue list(List<LocatedValue> items) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        SourcePosition at = new SourcePosition(position.line(), position.column());
        items.forEach(item -> {
            list.add(item.value);
            at.items().add(item.position);
        });
        return new LocatedValue(list, at, parent, key, index);
    }

    /** Returns a copy of this value that names the file it came from. */
    public LocatedValue withFile(String file) {
        return new LocatedValue(value, position.withFile(file), parent, key, index);
    }

    /**
     * Returns another value at the source position of this value. For a list use {@link #list} instead, because the
     * items need positions of their own.
     */
    public LocatedValue withValue(JsonNode other) {
        SourcePosition at = new SourcePosition(position.line(), position.column());
        return new LocatedValue(other, at.withFile(position.file()), parent, key, index);
    }

    /**
     * Returns another value with the same structure as this one, reusing the source positions of all fields and items.
     */
    public LocatedValue withSameStructure(JsonNode other) {
        return new LocatedValue(other, position, parent, key, index);
    }

    /** Returns this value with every text replaced, except for the names of fields. */
    public LocatedValue mapTexts(UnaryOperator<String> replacement) {
        return new LocatedValue(map(value, replacement), position, parent, key, index);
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

    private ObjectNode fieldsExcept(String name) {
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
                // a list that comes out of a sealed value has no positions of its own
                SourcePosition at =
                        i < position.items().size() ? position.items().get(i) : position;
                all.add(new LocatedValue(value.get(i), at, this, "", i));
            }
        }
        return all;
    }

    /** Creates the problem for a required field that this object lacks. */
    public Problem missing(String name, String fix) {
        String path = child(path(), name);
        return new Problem(ErrorCodes.MISSING, path, line(), column(), "is missing", "it must be given", fix, file());
    }

    /** Creates a problem at the position of this value. */
    public Problem problem(String code, String found, String allowed, String fix) {
        String remedy = VALUE_ERROR_CODES.contains(code) && value.isTextual()
                ? SafeText.lookalikeSpaceFix(value.textValue()).orElse(fix)
                : fix;
        return new Problem(code, path(), line(), column(), found, allowed, remedy, file());
    }

    /** Creates a problem whose message begins with the value itself, such as {@code is "three"}. */
    public Problem wrong(String code, String allowed, String fix) {
        return problem(code, "is " + displayValue(), allowed, fix);
    }

    /**
     * Formats the value for messages. For a Secret's value, or a string that may contain a Secret, only the type is
     * shown.
     */
    public String displayValue() {
        if (value.isValueNode() && !value.isNull() && (isSecret() || SecretDetector.mayBeIn(value.asText()))) {
            JsonNode typed =
                    value instanceof AmbiguousScalar scalar && !scalar.isText() ? scalar.kubectlValue() : value;
            return typed.isTextual() ? "a text" : typed.isBoolean() ? "a truth value" : "a number";
        }
        if (value instanceof AmbiguousScalar scalar && !scalar.isText()) {
            return SafeText.plain(scalar.textValue());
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
        SourcePosition at = position.fields().get(name);
        return new LocatedValue(child, at == null ? position : at, this, name, -1);
    }

    static String child(String path, String key) {
        if (!PLAIN_KEY.matcher(key).matches()) {
            return path + "[" + SafeText.quoted(key) + "]";
        }
        String shown = SafeText.plain(key);
        return path.isEmpty() ? shown : path + "." + shown;
    }
}
