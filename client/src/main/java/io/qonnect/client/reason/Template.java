package io.qonnect.client.reason;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills placeholders such as {@code <cluster>}. Words in square brackets are left out if a value among them is empty. Values are never read as templates.
 */
final class Template {
    private static final Pattern PLACEHOLDER = Pattern.compile("<(\\w+)>");
    private static final Pattern OPTIONAL = Pattern.compile("\\[([^]]*)]");

    private Template() {}

    /** Returns the names of the placeholders, in the order in which they first appear. */
    static List<String> placeholders(String template) {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    static String fill(String template, List<String> names, List<String> values) {
        UnaryOperator<String> valueOf = name -> values.get(names.indexOf(name));
        String chosen = replace(
                OPTIONAL,
                template,
                words -> placeholders(words).stream().map(valueOf).anyMatch(String::isEmpty) ? "" : words);
        return replace(PLACEHOLDER, chosen, valueOf);
    }

    private static String replace(Pattern pattern, String text, UnaryOperator<String> replacement) {
        return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found.group(1))));
    }
}
