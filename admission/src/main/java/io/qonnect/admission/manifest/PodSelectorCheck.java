package io.qonnect.admission.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.LabelSelectorMatcher;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.Optional;

/** Checks that the selector of a workload matches its own pod labels; Kubernetes rejects the workload otherwise. */
public final class PodSelectorCheck {
    private final ValueChecks checks;

    public PodSelectorCheck(ValueChecks checks) {
        this.checks = checks;
    }

    public void check(Manifest object) {
        boolean selects = object.kind().hasReplicas() || object.kind() == ManifestKind.DaemonSet;
        Optional<LocatedValue> selector = object.at().field("spec").flatMap(spec -> spec.field("selector"));
        if (!selects || selector.isEmpty()) {
            return;
        }
        Optional<LocatedValue> metadata = object.podTemplate().flatMap(template -> template.field("metadata"));
        if (metadata.filter(m -> !m.value().isObject()).isPresent()) {
            return; // another check has already reported that the template's metadata is not an object
        }
        JsonNode labels = metadata.map(m -> m.value().path("labels")).orElse(MissingNode.getInstance());
        LocatedValue at = selector.get();
        boolean hasRules = at.field("matchLabels").isPresent()
                || at.field("matchExpressions").isPresent();
        if (!hasRules && (at.value().isObject() || at.value().isEmpty())) {
            checks.add(at.problem(
                    ErrorCodes.SELECTOR,
                    at.value().isEmpty() ? "is empty" : "has neither matchLabels nor matchExpressions",
                    "it must name labels of the pods",
                    "Write matchLabels with the labels of spec.template"));
        }
        at.field("matchLabels").map(LocatedValue::fields).orElse(List.of()).stream()
                .filter(label -> !label.value().equals(labels.get(label.key())))
                .forEach(label -> reportMismatch(label, labels.path(label.key())));
        at.field("matchExpressions").map(LocatedValue::items).orElse(List.of()).stream()
                .filter(rule -> !LabelSelectorMatcher.holds(rule.value(), labels))
                .forEach(rule -> reportMismatch(
                        rule, labels.path(rule.value().path("key").asText())));
    }

    private void reportMismatch(LocatedValue at, JsonNode label) {
        checks.add(at.problem(
                ErrorCodes.SELECTOR,
                at.value().isTextual() ? "is " + at.displayValue() : "does not hold for the pods",
                label.isMissingNode()
                        ? "the pods of spec.template have no such label"
                        : "the pods of spec.template have " + SafeText.quoted(label.asText()) + " there",
                "Give the selector and spec.template.metadata.labels the same value"));
    }
}
