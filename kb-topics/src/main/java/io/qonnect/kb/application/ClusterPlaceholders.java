package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.kb.name.LabelSyntax;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds and fills <code>${cluster.name}</code> and <code>${cluster.label.KEY}</code> in the manifests of a spread
 * component. A placeholder is named by what follows {@code cluster.}, such as {@code label.zone}.
 */
public final class ClusterPlaceholders {
    /** The name of the placeholder for the cluster's name. */
    public static final String NAME = "name";

    private static final String LABEL = "label.";
    private static final Pattern FORM = Pattern.compile("\\$\\{cluster\\.(name|label\\.[A-Za-z0-9._/-]{1,317})}");

    private ClusterPlaceholders() {}

    /** Returns the names of the placeholders in a text. */
    public static Set<String> in(String text) {
        return FORM.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the values of the named placeholders for a cluster. A label that the cluster lacks has an empty value, and so has one that is not {@link #isInsertable insertable}. */
    public static Map<String, String> values(Set<String> names, String cluster, Map<String, String> labels) {
        Map<String, String> values = new TreeMap<>();
        for (String name : names) {
            String value =
                    labelOf(name).map(key -> labels.getOrDefault(key, "")).orElse(cluster);
            values.put(name, isInsertable(value) ? value : "");
        }
        return values;
    }

    /** Returns the text with every placeholder replaced that has a value. */
    public static String fill(String text, Map<String, String> values) {
        return FORM.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group())));
    }

    /** Returns the key of the label that a placeholder asks for; empty = it asks for the cluster's name. */
    public static Optional<String> labelOf(String name) {
        return name.startsWith(LABEL) ? Optional.of(name.substring(LABEL.length())) : Optional.empty();
    }

    /** Returns a placeholder as a manifest writes it. */
    public static String written(String name) {
        return "${cluster." + name + "}";
    }

    /**
     * Whether a label's value may be put into manifests. A cluster can report any text as a label. Only what Kubernetes allows as the value of a label is inserted, because quotes and line breaks could change a configuration file, and the kubelet would replace {@code $(NAME)} with another variable, such as a password.
     */
    public static boolean isInsertable(String value) {
        return LabelSyntax.isValue(value);
    }

    /**
     * Returns a copy of a manifest or a pod template in which the placeholders are filled: in the data of a ConfigMap, and in the values of environment variables at any depth, as custom resources and Camel K's trait {@code environment} have them too.
     *
     * @param read receives the names of the filled placeholders
     */
    public static JsonNode fillObject(JsonNode object, Map<String, String> values, Set<String> read) {
        JsonNode copy = object.deepCopy();
        UnaryOperator<JsonNode> fill = value -> {
            if (!value.isTextual() || !value.textValue().contains("${")) {
                return value;
            }
            in(value.textValue()).stream().filter(values::containsKey).forEach(read::add);
            return TextNode.valueOf(fill(value.textValue(), values));
        };
        if (copy.path("kind").asText().equals("ConfigMap") && copy.path("data") instanceof ObjectNode data) {
            data.properties().forEach(entry -> entry.setValue(fill.apply(entry.getValue())));
        }
        fillEnvironment(copy.path("spec"), fill);
        return copy;
    }

    private static void fillEnvironment(JsonNode node, UnaryOperator<JsonNode> fill) {
        for (JsonNode item : node.path("env")) {
            if (item instanceof ObjectNode variable && variable.has("value")) {
                variable.set("value", fill.apply(variable.get("value")));
            }
        }
        if (node.path("environment").path("vars") instanceof ArrayNode variables) {
            for (int i = 0; i < variables.size(); i++) {
                variables.set(i, fill.apply(variables.get(i)));
            }
        }
        node.forEach(child -> fillEnvironment(child, fill));
    }
}
