package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and fills placeholders for the endpoint of a called component, <code>${component.host}</code>,
 * <code>${component.port}</code> and <code>${component.address}</code> (host:port), in the text values of a manifest.
 * Replacement works on the parsed tree, and inserted values are not searched again.
 */
public final class EndpointPlaceholderResolver {
    /** Valid attributes of a placeholder. */
    public static final List<String> ATTRIBUTES = List.of("host", "port", "address");

    private static final int MAX_NAME_LENGTH = 63;

    private static final Pattern FORM = Pattern.compile("\\$\\{([a-z0-9-]{1,63})\\.([A-Za-z]{1,20})}");

    private EndpointPlaceholderResolver() {}

    /**
     * One placeholder.
     *
     * @param component the component it names
     * @param attribute what it asks for; not checked
     */
    public record Placeholder(String component, String attribute) {}

    /** The placeholders of a text, in order. */
    public static List<Placeholder> in(String text) {
        List<Placeholder> all = new ArrayList<>();
        Matcher matcher = FORM.matcher(text);
        for (int at = text.indexOf("${"); at >= 0; at = text.indexOf("${", at + 2)) {
            if (isNamed(text, at + 2) && matcher.region(at, text.length()).lookingAt()) {
                all.add(new Placeholder(matcher.group(1), matcher.group(2)));
            }
        }
        return all;
    }

    /**
     * Whether the text at {@code begin} starts with a component name and a dot. This cheap check runs before the
     * regular expression, which would be slow on a megabyte of unfinished placeholders.
     */
    private static boolean isNamed(String text, int begin) {
        int end = begin;
        while (end < text.length() && (Character.isLetterOrDigit(text.charAt(end)) || text.charAt(end) == '-')) {
            if (++end - begin > MAX_NAME_LENGTH) {
                return false;
            }
        }
        return end < text.length() && text.charAt(end) == '.';
    }

    /**
     * Returns a copy of the tree in which every placeholder that has a value is replaced. Placeholders without a value
     * stay unchanged.
     */
    public static JsonNode fill(JsonNode node, Function<Placeholder, Optional<String>> values) {
        if (node.isTextual()) {
            return node.textValue().contains("${") ? TextNode.valueOf(fill(node.textValue(), values)) : node;
        }
        if (node instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            object.properties().forEach(e -> copy.set(e.getKey(), fill(e.getValue(), values)));
            return copy;
        }
        if (node instanceof ArrayNode list) {
            ArrayNode copy = list.arrayNode();
            list.forEach(item -> copy.add(fill(item, values)));
            return copy;
        }
        return node;
    }

    private static String fill(String text, Function<Placeholder, Optional<String>> values) {
        return FORM.matcher(text)
                .replaceAll(
                        match -> Matcher.quoteReplacement(values.apply(new Placeholder(match.group(1), match.group(2)))
                                .orElse(match.group())));
    }
}
