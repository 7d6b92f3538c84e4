package io.qonnect.client.versions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.publish.ApplicationExporter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Writes applications as documents in which each value of a Secret is replaced with {@value #HIDDEN}. */
public final class SecretValueMasker {
    public static final String HIDDEN = "***";

    /** The annotation in which kubectl repeats the whole object. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private static final String BEFORE = " (before)";
    private static final String AFTER = " (after)";

    /** All placeholders that replace a secret value, in a document or in a diff. */
    private static final Set<String> MASKS = Set.of(HIDDEN, HIDDEN + BEFORE, HIDDEN + AFTER);

    private SecretValueMasker() {}

    /** Returns the document of an application with its Secrets masked. */
    public static ObjectNode of(AppKey application, ApplicationSpec spec) {
        ObjectNode document = unmasked(application, spec);
        values(document).values().forEach(value -> value.hide(""));
        return document;
    }

    /** Returns whether an application has any value that is masked when it is shown. */
    public static boolean hidesAnything(AppKey application, ApplicationSpec spec) {
        return !values(unmasked(application, spec)).isEmpty();
    }

    /**
     * Returns whether a Secret of the application has a mask as its value. Publishing the application would overwrite
     * the real value with the mask.
     */
    public static boolean containsMask(AppKey application, ApplicationSpec spec) {
        return values(unmasked(application, spec)).values().stream()
                .anyMatch(value -> MASKS.contains(value.content().asText()));
    }

    /** Masks two documents in place. Values that differ get different masks, as in {@code kubectl diff}. */
    static void hide(ObjectNode before, ObjectNode after) {
        Map<String, Value> earlier = values(before);
        values(after).forEach((place, value) -> {
            Value old = earlier.remove(place);
            boolean changed = old != null && !old.content().equals(value.content());
            value.hide(changed ? AFTER : "");
            if (old != null) {
                old.hide(changed ? BEFORE : "");
            }
        });
        earlier.values().forEach(value -> value.hide(""));
    }

    /** Returns a document that shares no node with the spec. The fields of manifests are sorted, as kubectl's are. */
    static ObjectNode unmasked(AppKey application, ApplicationSpec spec) {
        ObjectNode document = ApplicationExporter.document(application, spec).deepCopy();
        document.at("/spec/components").forEach(component -> sort(component.path("manifests")));
        return document;
    }

    private static void sort(JsonNode node) {
        if (node instanceof ObjectNode object) {
            Map<String, JsonNode> sorted = new TreeMap<>();
            object.forEachEntry(sorted::put);
            object.removeAll().setAll(sorted);
        }
        node.forEach(SecretValueMasker::sort);
    }

    /** A field that holds a value of a Secret. */
    private record Value(ObjectNode parent, String field) {
        JsonNode content() {
            return parent.path(field);
        }

        void hide(String suffix) {
            parent.put(field, HIDDEN + suffix);
        }
    }

    /** Returns every value of a Secret, keyed by a path that stays the same in the next version of the application. */
    private static Map<String, Value> values(ObjectNode document) {
        Map<String, Value> values = new HashMap<>();
        Map<String, Integer> repeats = new HashMap<>();
        for (JsonNode component : document.at("/spec/components")) {
            collect(component.path("manifests"), (secret, value) -> {
                // number repeated paths: a key may occur under both data and stringData, and a Secret may occur in
                // several templates
                String place = component.path("name").asText() + "/" + secret + "/" + value.field();
                values.put(place + "/" + repeats.merge(place, 1, Integer::sum), value);
            });
        }
        return values;
    }

    /** Finds Secrets at any depth, since a custom resource may have one as a template. */
    private static void collect(JsonNode node, BiConsumer<String, Value> found) {
        if (!(node instanceof ObjectNode secret)
                || !secret.path("kind").asText().equals("Secret")) {
            node.forEach(child -> collect(child, found));
            return;
        }
        String name = secret.at("/metadata/name").asText();
        for (String field : List.of("data", "stringData")) {
            if (secret.path(field) instanceof ObjectNode entries) {
                entries.forEachEntry((key, content) -> found.accept(name, new Value(entries, key)));
            } else if (secret.hasNonNull(field)) {
                found.accept(name, new Value(secret, field));
            }
        }
        if (secret.at("/metadata/annotations") instanceof ObjectNode annotations && annotations.has(LAST_APPLIED)) {
            found.accept(name, new Value(annotations, LAST_APPLIED));
        }
    }
}
