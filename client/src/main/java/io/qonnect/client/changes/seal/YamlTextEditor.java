package io.qonnect.client.changes.seal;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.YamlSpan;
import io.qonnect.admission.document.YamlSpan.Field;
import io.qonnect.admission.document.YamlSpan.Form;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SecretSealer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes sealed values into a YAML text, and keeps its comments, order and indentation. Anchors and aliases can give an edit
 * effects elsewhere, so the caller parses the result and compares it with what it wanted.
 */
final class YamlTextEditor {
    private static final String DATA = "data";
    private static final String STRING_DATA = "stringData";

    private record Edit(int start, int end, String replacement) {}

    private final String text;
    private final String lineBreak;
    private final List<Edit> edits = new ArrayList<>();

    YamlTextEditor(String text) {
        this.text = text;
        this.lineBreak = text.contains("\r\n") ? "\r\n" : text.contains("\n") ? "\n" : "\r";
    }

    /** Notes the edits that turn a value, written at a span, into its sealed form. */
    void edit(JsonNode clear, JsonNode sealed, YamlSpan span) {
        if (clear.equals(sealed)) {
            return;
        }
        if (span.isList()) {
            for (int i = 0; i < span.children().size(); i++) {
                edit(clear.path(i), sealed.path(i), span.children().get(i));
            }
        } else if (span.isObject() && !sealed.isEmpty()) {
            editObject(clear, sealed, span);
        } else {
            replace(span, Json.text(sealed));
        }
    }

    private void editObject(JsonNode clear, JsonNode sealed, YamlSpan span) {
        boolean isSecret = clear.path("kind").asText().equals("Secret") && SecretSealer.hasClearValues(clear);
        for (Field field : span.fields()) {
            String name = field.key().text();
            if (!clear.has(name) || (isSecret && (name.equals(DATA) || name.equals(STRING_DATA)))) {
                continue;
            }
            if (sealed.has(name)) {
                edit(clear.path(name), sealed.path(name), field.value());
            } else {
                remove(span, field);
            }
        }
        if (isSecret) {
            editSections(clear, sealed.path(DATA), span);
        }
    }

    private void editSections(JsonNode clear, JsonNode sealed, YamlSpan secret) {
        Optional<Field> data = secret.field(DATA);
        Optional<Field> texts =
                secret.field(STRING_DATA).filter(any -> !clear.path(STRING_DATA).isEmpty());
        if (texts.isEmpty()) {
            data.ifPresent(section -> editValues(clear.path(DATA), sealed, section.value()));
        } else if (clear.path(DATA).isEmpty() || data.isEmpty()) {
            data.ifPresent(empty -> remove(secret, empty));
            replace(texts.get().key(), DATA);
            editValues(clear.path(STRING_DATA), sealed, texts.get().value());
        } else if (Stream.of(data.get(), texts.get())
                .map(Field::value)
                .allMatch(values -> values.form() == Form.BlockObject && isWrittenOut(values))) {
            editValues(clear.path(DATA), sealed, data.get().value());
            moveValues(texts.get(), data.get().value(), sealed);
            remove(secret, texts.get());
        } else {
            replace(data.get().value(), Json.text(sealed));
            remove(secret, texts.get());
        }
    }

    private void editValues(JsonNode clear, JsonNode sealed, YamlSpan values) {
        if (!isWrittenOut(values)) {
            replace(values, Json.text(sealed));
            return;
        }
        for (Field field : values.fields()) {
            JsonNode value = sealed.path(field.key().text());
            if (value.isTextual() && !value.equals(clear.path(field.key().text()))) {
                // a key without a value has no space after its colon
                String gap = field.value().start() == field.value().end() ? " " : "";
                replace(field.value(), gap + (values.form() == Form.FlowObject ? Json.text(value) : value.textValue()));
            }
        }
    }

    /** Appends the sealed values of {@code stringData} to {@code data}, each with the comments above and behind it. */
    private void moveValues(Field texts, YamlSpan data, JsonNode sealed) {
        int first = data.children().get(0).start();
        String indent = lineBreak + " ".repeat(first - lineStart(first));
        StringBuilder lines = new StringBuilder();
        Set<String> present =
                data.fields().stream().map(field -> field.key().text()).collect(Collectors.toSet());
        int from = texts.key().end();
        for (Field field : texts.value().fields()) {
            text.substring(from, field.key().start())
                    .lines()
                    .filter(line -> line.contains("#"))
                    .forEach(line -> lines.append(indent).append(line.substring(line.indexOf('#'))));
            from = lineEnd(field.value().end());
            String key = field.key().text();
            if (!present.contains(key) && sealed.path(key).isTextual()) {
                lines.append(indent)
                        .append(text, field.key().start(), field.key().end())
                        .append(": ")
                        .append(sealed.path(key).textValue())
                        .append(text, field.value().end(), from);
            }
        }
        edits.add(new Edit(lineEnd(data.end()), lineEnd(data.end()), lines.toString()));
    }

    private static boolean isWrittenOut(YamlSpan values) {
        return values.isObject()
                && values.fields().stream()
                        .map(Field::key)
                        .allMatch(
                                key -> key.form() == Form.Scalar && !key.text().equals("<<"));
    }

    private void remove(YamlSpan object, Field field) {
        int start = field.key().start();
        int end = field.value().end();
        List<Field> fields = object.fields();
        int index = fields.indexOf(field);
        if (object.form() == Form.BlockObject
                && text.substring(lineStart(start), start).isBlank()) {
            int last = lineEnd(end);
            edits.add(new Edit(lineStart(start), last + (text.startsWith("\r\n", last) ? 2 : 1), ""));
        } else if (index + 1 < fields.size()) {
            edits.add(new Edit(start, fields.get(index + 1).key().start(), ""));
        } else {
            // YAML allows a comma before the closing brace
            edits.add(new Edit(start, end, ""));
        }
    }

    private void replace(YamlSpan span, String replacement) {
        edits.add(new Edit(span.start(), span.end(), replacement));
    }

    private int lineStart(int index) {
        int start = index;
        while (start > 0 && !isLineBreak(start - 1)) {
            start--;
        }
        return start;
    }

    private int lineEnd(int index) {
        int end = index;
        while (end < text.length() && !isLineBreak(end)) {
            end++;
        }
        return end;
    }

    private boolean isLineBreak(int index) {
        return text.charAt(index) == '\n' || text.charAt(index) == '\r';
    }

    /** Returns the text with all edits. */
    String result() {
        edits.sort(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end));
        StringBuilder result = new StringBuilder();
        int done = 0;
        for (Edit edit : edits) {
            result.append(text, done, Math.max(done, edit.start())).append(edit.replacement());
            done = Math.max(done, edit.end());
        }
        return result.append(text, done, text.length()).toString();
    }
}
