package io.qonnect.client.changes.input.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.LabelSelectorMatcher;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.text.Phrases;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the field {@code select} of components: a selector, or a list of them. Each is {@code Kind/name} or a label selector. */
final class ObjectSelector {
    private static final int MAX_NAMED = 30;

    private final ValueChecks checks;
    private final List<JsonNode> objects;
    private final Map<String, String> componentByObject = new HashMap<>();

    ObjectSelector(ValueChecks checks, List<JsonNode> objects) {
        this.checks = checks;
        this.objects = objects;
    }

    /** Returns the component of each selected object, by {@link ObjectIds id}. */
    Map<String, String> selected() {
        return componentByObject;
    }

    void select(String component, LocatedValue field) {
        for (LocatedValue selector : field.items().isEmpty() ? List.of(field) : field.items()) {
            List<String> matched = objects.stream()
                    .filter(predicate(selector))
                    .map(ObjectIds::of)
                    .toList();
            if (matched.isEmpty()) {
                refuseUnmatched(selector);
            }
            for (String id : matched) {
                String other = componentByObject.putIfAbsent(id, component);
                if (other != null && !other.equals(component)) {
                    checks.add(selector.problem(
                            ErrorCodes.DUPLICATE_OBJECT,
                            "selects " + SafeText.plain(id) + ", as the component " + SafeText.plain(other) + " does",
                            "an object belongs to one component",
                            "Narrow one of the selectors"));
                }
            }
        }
    }

    private Predicate<JsonNode> predicate(LocatedValue selector) {
        JsonNode written = selector.value();
        if (!written.isObject()) {
            return object -> Stream.of(
                            ObjectIds.of(object), object.path("kind").asText() + "/" + ObjectRelations.name(object))
                    .anyMatch(written.asText()::equalsIgnoreCase);
        }
        checks.fields(selector, List.of("matchLabels"), List.of());
        Map<String, String> labels =
                selector.field("matchLabels").map(checks::texts).orElse(Map.of());
        return object -> !labels.isEmpty()
                && ObjectRelations.runsPods(object)
                && Stream.of(object.at("/metadata/labels"), ServiceSelectorMatcher.podLabels(object))
                        .anyMatch(own -> LabelSelectorMatcher.matches(written, own));
    }

    private void refuseUnmatched(LocatedValue selector) {
        List<String> workloads = objects.stream()
                .filter(ObjectRelations::runsPods)
                .map(ObjectIds::of)
                .map(SafeText::plain)
                .toList();
        String guess = DidYouMean.hint(selector.value().asText(), workloads);
        checks.add(selector.problem(
                ErrorCodes.VALUE,
                "matches nothing",
                "the workloads are " + Phrases.firstOf(workloads, MAX_NAMED),
                guess.isEmpty() ? "Write Kind/name, or {matchLabels: ...}" : guess));
    }
}
