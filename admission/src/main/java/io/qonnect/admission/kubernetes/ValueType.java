package io.qonnect.admission.kubernetes;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The type that a value must have.
 *
 * @param form the kind of value
 * @param of for a list or map, the type of its values; null = not a list or map
 * @param object for an object, the name of its type; empty = not an object, or an object with any fields
 * @param required whether the value must be given
 */
record ValueType(Form form, @Nullable ValueType of, String object, boolean required) {
    static final ValueType ANY = new ValueType(Form.ANY, null, "", false);

    enum Form {
        STRING,
        BOOLEAN,
        INT,
        LONG,
        BYTES,
        QUANTITY,
        INT_OR_STRING,
        TIME,
        ANY,
        LIST,
        MAP,
        OBJECT
    }

    /** Parses a type in the notation of the schema file: {@code int}, {@code [V1Container]!}, <code>{string}</code>. */
    static ValueType parse(String text) {
        if (text.endsWith("!")) {
            ValueType type = parse(text.substring(0, text.length() - 1));
            return new ValueType(type.form, type.of, type.object, true);
        }
        char first = text.charAt(0);
        if (first == '[' || first == '{') {
            ValueType of = parse(text.substring(1, text.length() - 1));
            return new ValueType(first == '[' ? Form.LIST : Form.MAP, of, "", false);
        }
        return Character.isUpperCase(first)
                ? new ValueType(Form.OBJECT, null, text, false)
                : new ValueType(Form.valueOf(text.replace('-', '_').toUpperCase(Locale.ROOT)), null, "", false);
    }

    /** Returns the type of the values of a list or map. */
    ValueType elementType() {
        return of == null ? ANY : of;
    }
}
