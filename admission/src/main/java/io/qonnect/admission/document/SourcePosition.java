package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The source position of a value and of its nested values. The position of a field is that of its key. */
final class SourcePosition {
    private final int line;
    private final int column;
    private final @Nullable String file;
    private final Map<String, SourcePosition> fields = new LinkedHashMap<>(0);
    private final List<SourcePosition> items = new ArrayList<>(0);

    SourcePosition(int line, int column) {
        this(line, column, null);
    }

    private SourcePosition(int line, int column, @Nullable String file) {
        this.line = line;
        this.column = column;
        this.file = file;
    }

    /** Returns line and column 0 for a value and all its nested values. */
    static SourcePosition unknown(JsonNode value) {
        SourcePosition position = new SourcePosition(0, 0);
        value.properties().forEach(field -> position.fields.put(field.getKey(), unknown(field.getValue())));
        if (value.isArray()) {
            value.forEach(item -> position.items.add(unknown(item)));
        }
        return position;
    }

    /** Returns a copy of this position with a file name, which also applies to nested positions. */
    SourcePosition withFile(@Nullable String name) {
        SourcePosition copy = new SourcePosition(line, column, name);
        copy.fields.putAll(fields);
        copy.items.addAll(items);
        return copy;
    }

    /** Returns the file in which the value begins; null = the same file as the enclosing value. */
    @Nullable
    String file() {
        return file;
    }

    int line() {
        return line;
    }

    int column() {
        return column;
    }

    Map<String, SourcePosition> fields() {
        return fields;
    }

    List<SourcePosition> items() {
        return items;
    }
}
