package io.qonnect.cli.jsonpath;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A template of {@code -o jsonpath}: text with paths, quoted strings and {@code range} ... {@code end} in braces. */
public final class JsonPathTemplate {
    private static final int MAX_LENGTH = 4096;
    private static final int MAX_DEPTH = 8;
    private static final String STRING = "\"(?:\\\\.|[^\"\\\\]++)*+\"|'[^']*'";
    private static final Pattern TOKEN =
            Pattern.compile("(?<text>[^{]+)|\\{(?<action>(?:" + STRING + "|[^\"'{}]++)*+)}");

    private interface Part {
        void write(JsonNode document, JsonNode current, StringBuilder out);
    }

    private final String text;
    private final Matcher token;
    private final Part whole;
    private final TextLimit limit;
    private int position;

    /** Reads a template, and throws a {@link RequestFailed} of the kind Usage if the text is none. */
    public JsonPathTemplate(String text, TextLimit limit) {
        this.limit = limit;
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw RequestFailed.usage("-o jsonpath needs a template of up to " + MAX_LENGTH
                    + " characters, such as -o jsonpath='{.items[*].metadata.name}'.");
        }
        this.text = text;
        this.token = TOKEN.matcher(text);
        this.whole = readBlock(0);
    }

    /** Reads up to the {@code end} of the present range. As in kubectl, the end of the text closes all ranges. */
    private Part readBlock(int depth) {
        List<Part> parts = new ArrayList<>();
        while (position < text.length()) {
            if (!token.region(position, text.length()).lookingAt() || depth > MAX_DEPTH) {
                throw JsonPath.invalid(text, text.substring(position));
            }
            position = token.end();
            String action = token.group("action");
            if (action == null) {
                parts.add(constant(token.group("text")));
            } else if (!action.strip().equals("end")) {
                parts.add(readAction(action.strip(), depth));
            } else if (depth > 0) {
                break;
            } else {
                throw JsonPath.invalid(text, "{end}");
            }
        }
        return (document, current, out) -> {
            limit.check(out.length());
            parts.forEach(part -> {
                part.write(document, current, out);
                limit.check(out.length());
            });
        };
    }

    private Part readAction(String action, int depth) {
        if (action.matches(STRING)) {
            try {
                return constant(action.substring(1, action.length() - 1).translateEscapes());
            } catch (IllegalArgumentException unknownEscape) {
                throw JsonPath.invalid(text, action);
            }
        }
        if (action.startsWith("range ")) {
            JsonPath items = JsonPath.parse(action.substring("range ".length()).strip());
            Part body = readBlock(depth + 1);
            return (document, current, out) ->
                    items.select(document, current).forEach(item -> body.write(document, item, out));
        }
        JsonPath path = JsonPath.parse(action);
        return (document, current, out) -> out.append(limit.join(path.select(document, current), " "));
    }

    private static Part constant(String value) {
        return (document, current, out) -> out.append(value);
    }

    public String render(JsonNode document) {
        StringBuilder out = new StringBuilder();
        whole.write(document, document, out);
        return out.toString();
    }
}
