package io.qonnect.admission.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * A field that holds a value of a Secret.
 * @param secret the name of the Secret
 * @param section the part of the Secret that has the field, such as {@code data}
 */
public record SecretValue(String secret, String section, ObjectNode parent, String field) {
    /** The text that is shown in place of a value. */
    public static final String MASK = "***";

    /** The text that a diff shows in place of the old value, if the value changes. */
    public static final String MASK_BEFORE = MASK + " (before)";

    /** The text that a diff shows in place of the new value, if the value changes. */
    public static final String MASK_AFTER = MASK + " (after)";

    /** The text that a diff shows in place of the new value, if only Intake can tell whether the value changes. */
    public static final String MASK_SEALED_ANEW = MASK + " (sealed anew)";

    /** The annotation in which kubectl repeats the whole object. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /**
     * Returns the values of the Secrets at any depth of a node, since a custom resource may have a Secret as a
     * template.
     */
    public static List<SecretValue> allIn(JsonNode node) {
        List<SecretValue> values = new ArrayList<>();
        collect(node, values);
        return values;
    }

    private static void collect(JsonNode node, List<SecretValue> values) {
        if (!(node instanceof ObjectNode secret)
                || !secret.path("kind").asText().equals("Secret")) {
            node.forEach(child -> collect(child, values));
            return;
        }
        String name = secret.at("/metadata/name").asText();
        for (String field : List.of("data", "stringData")) {
            if (secret.path(field) instanceof ObjectNode entries) {
                entries.forEachEntry((key, content) -> values.add(new SecretValue(name, field, entries, key)));
            } else if (secret.hasNonNull(field)) {
                values.add(new SecretValue(name, "", secret, field));
            }
        }
        if (secret.at("/metadata/annotations") instanceof ObjectNode annotations && annotations.has(LAST_APPLIED)) {
            values.add(new SecretValue(name, "annotations", annotations, LAST_APPLIED));
        }
    }

    public JsonNode content() {
        return parent.path(field);
    }

    public boolean isMask() {
        return isMask(content());
    }

    public static boolean isMask(JsonNode content) {
        return List.of(MASK, MASK_BEFORE, MASK_AFTER, MASK_SEALED_ANEW).contains(content.asText());
    }
}
