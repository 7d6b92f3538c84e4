package io.qonnect.kb.application.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.kb.reader.Checks;
import io.qonnect.kb.reader.Located;
import io.qonnect.kb.reader.SafeText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Checks that the selector of a workload matches its own pod labels; Kubernetes rejects the workload otherwise. */
final class PodSelector {
    private final Checks checks;

    PodSelector(Checks checks) {
        this.checks = checks;
    }

    void check(Manifest object) {
        boolean selects = object.kind().hasReplicas() || object.kind() == Kind.DaemonSet;
        Optional<Located> selector = object.at().field("spec").flatMap(spec -> spec.field("selector"));
        if (!selects || selector.isEmpty()) {
            return;
        }
        Optional<Located> metadata =
                object.kind().template(object.at()).flatMap(template -> template.field("metadata"));
        if (metadata.filter(m -> !m.value().isObject()).isPresent()) {
            return; // that was said
        }
        JsonNode labels = metadata.map(m -> m.value().path("labels")).orElse(MissingNode.getInstance());
        Located at = selector.get();
        boolean hasRules = at.field("matchLabels").isPresent()
                || at.field("matchExpressions").isPresent();
        if (!hasRules && (at.value().isObject() || at.value().isEmpty())) {
            checks.add(at.problem(
                    ApplicationCodes.SELECTOR,
                    at.value().isEmpty() ? "is empty" : "has neither matchLabels nor matchExpressions",
                    "it must name labels of the pods",
                    "Write matchLabels with the labels of spec.template"));
        }
        at.field("matchLabels").map(Located::fields).orElse(List.of()).stream()
                .filter(label -> !label.value().equals(labels.get(label.key())))
                .forEach(label -> differs(label, labels.path(label.key())));
        at.field("matchExpressions").map(Located::items).orElse(List.of()).stream()
                .filter(rule -> !holds(rule.value(), labels))
                .forEach(rule ->
                        differs(rule, labels.path(rule.value().path("key").asText())));
    }

    private static boolean holds(JsonNode rule, JsonNode labels) {
        JsonNode label = labels.path(rule.path("key").asText());
        Stream<JsonNode> values = StreamSupport.stream(rule.path("values").spliterator(), false);
        return switch (rule.path("operator").asText()) {
            case "In" -> values.anyMatch(label::equals);
            case "NotIn" -> values.noneMatch(label::equals);
            case "Exists" -> !label.isMissingNode();
            case "DoesNotExist" -> label.isMissingNode();
            default -> true; // another matter
        };
    }

    private void differs(Located at, JsonNode label) {
        checks.add(at.problem(
                ApplicationCodes.SELECTOR,
                at.value().isTextual() ? "is " + at.shown() : "does not hold for the pods",
                label.isMissingNode()
                        ? "the pods of spec.template have no such label"
                        : "the pods of spec.template have " + SafeText.quoted(label.asText()) + " there",
                "Give the selector and spec.template.metadata.labels the same value"));
    }
}
