package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.name.LabelSyntax;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The labels in an application's {@code metadata}. A label that cannot be kept is left out and not refused, because
 * released versions accept any object in that place.
 *
 * @param kept the labels that the application gets
 * @param ignored the keys of the others
 */
public record ApplicationLabels(Map<String, String> kept, List<String> ignored) {
    private static final int MAX_LABELS = 64;
    private static final int MAX_NAMED = 3;

    /** Sorts out the value of {@code metadata.labels}. A number or a boolean counts as its text. */
    public static ApplicationLabels of(JsonNode labels) {
        Map<String, String> kept = new TreeMap<>();
        List<String> ignored = new ArrayList<>();
        labels.propertyStream().sorted(Map.Entry.comparingByKey()).forEach(label -> {
            JsonNode value = label.getValue();
            String text = value.isNull() ? "" : value.asText();
            if (kept.size() < MAX_LABELS
                    && value.isValueNode()
                    && LabelSyntax.isKey(label.getKey())
                    && LabelSyntax.isValue(text)) {
                kept.put(label.getKey(), text);
            } else {
                ignored.add(label.getKey());
            }
        });
        return new ApplicationLabels(kept, ignored);
    }

    /** Returns a sentence that names the ignored labels; empty = all are kept. */
    public Optional<String> warning() {
        if (ignored.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Left out of metadata.labels: "
                + Phrases.firstOf(ignored.stream().map(SafeText::quoted).toList(), MAX_NAMED)
                + ". An application has up to " + MAX_LABELS
                + " labels, and a value or a key without its domain has at most "
                + LabelSyntax.WORD_RULE + ".");
    }
}
