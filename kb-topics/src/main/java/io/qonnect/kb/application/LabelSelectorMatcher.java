package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** Evaluates the label selectors of Kubernetes. */
public final class LabelSelectorMatcher {
    private LabelSelectorMatcher() {}

    /** Returns whether a selector matches labels. An empty selector matches all. */
    public static boolean matches(JsonNode selector, JsonNode labels) {
        return hasAll(selector.path("matchLabels"), labels)
                && selector.path("matchExpressions").valueStream().allMatch(rule -> holds(rule, labels));
    }

    static boolean hasAll(JsonNode wanted, JsonNode labels) {
        return wanted.properties().stream().allMatch(label -> label.getValue().equals(labels.get(label.getKey())));
    }

    /**
     * Returns whether one item of {@code matchExpressions} matches the labels. An item with an unknown operator always
     * matches.
     */
    public static boolean holds(JsonNode rule, JsonNode labels) {
        JsonNode label = labels.path(rule.path("key").asText());
        Stream<JsonNode> values = rule.path("values").valueStream();
        return switch (rule.path("operator").asText()) {
            case "In" -> values.anyMatch(label::equals);
            case "NotIn" -> values.noneMatch(label::equals);
            case "Exists" -> !label.isMissingNode();
            case "DoesNotExist" -> label.isMissingNode();
            default -> true;
        };
    }
}
