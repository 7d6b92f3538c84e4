package io.qonnect.kb.application;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds and fills <code>${cluster.name}</code> and <code>${cluster.label.KEY}</code> in the manifests of a spread
 * component. A placeholder is named by what follows {@code cluster.}, such as {@code label.zone}.
 */
public final class ClusterPlaceholders {
    private static final String NAME = "name";
    private static final String LABEL = "label.";
    private static final Pattern FORM = Pattern.compile("\\$\\{cluster\\.(name|label\\.[A-Za-z0-9._/-]{1,317})}");

    private ClusterPlaceholders() {}

    /** Returns the names of the placeholders in a text. */
    public static Set<String> in(String text) {
        return FORM.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the values of the named placeholders for a cluster. A label that the cluster lacks has an empty value. */
    public static Map<String, String> values(Set<String> names, String cluster, Map<String, String> labels) {
        Map<String, String> values = new TreeMap<>();
        names.forEach(name -> values.put(
                name, name.equals(NAME) ? cluster : labels.getOrDefault(name.substring(LABEL.length()), "")));
        return values;
    }

    /** Returns the text with every placeholder replaced that has a value. */
    public static String fill(String text, Map<String, String> values) {
        return FORM.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group())));
    }
}
