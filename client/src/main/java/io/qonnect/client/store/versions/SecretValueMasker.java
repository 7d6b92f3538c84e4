package io.qonnect.client.store.versions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.change.SecretValue;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SecretSealer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes applications as documents in which each value of a Secret is replaced with {@value #HIDDEN}. */
public final class SecretValueMasker {
    public static final String HIDDEN = SecretValue.MASK;

    private SecretValueMasker() {}

    /** Returns the document of an application with its Secrets masked. */
    public static ObjectNode of(AppKey application, ApplicationSpec spec) {
        ObjectNode document = unmasked(application, spec);
        values(document).values().forEach(value -> hide(value, HIDDEN));
        return document;
    }

    /** Returns whether an application has any value that is masked when it is shown. */
    public static boolean hidesAnything(AppKey application, ApplicationSpec spec) {
        return !values(unmasked(application, spec)).isEmpty();
    }

    /**
     * Masks two documents in place. Values that differ get different masks, as in {@code kubectl diff}, and so do values that
     * only Intake can compare.
     */
    static void hide(ObjectNode before, ObjectNode after) {
        if (!SecretSealer.sealedValues(before).isEmpty()
                || !SecretSealer.sealedValues(after).isEmpty()) {
            mergeSections(before);
            mergeSections(after);
        }
        Map<String, SecretValue> earlier = values(before);
        values(after).forEach((place, value) -> {
            SecretValue old = earlier.remove(place);
            String mask = old == null ? HIDDEN : newMask(old.content(), value.content());
            hide(value, mask);
            if (old != null) {
                hide(old, mask.equals(SecretValue.MASK_AFTER) ? SecretValue.MASK_BEFORE : HIDDEN);
            }
        });
        earlier.values().forEach(value -> hide(value, HIDDEN));
    }

    private static String newMask(JsonNode before, JsonNode after) {
        Optional<SealedValue> old = SealedValue.of(before);
        Optional<SealedValue> next = SealedValue.of(after);
        if (old.isEmpty() && next.isEmpty()) {
            return before.equals(after) ? HIDDEN : SecretValue.MASK_AFTER;
        }
        Optional<String> oldDigest = old.map(SealedValue::digest);
        Optional<String> nextDigest = next.map(SealedValue::digest);
        if (oldDigest.isPresent() && nextDigest.isPresent()) {
            return oldDigest.equals(nextDigest) ? HIDDEN : SecretValue.MASK_AFTER;
        }
        return old.map(SealedValue::jwe).equals(next.map(SealedValue::jwe)) ? HIDDEN : SecretValue.MASK_SEALED_ANEW;
    }

    /** Moves the values under {@code stringData} to {@code data}, where sealing puts them. */
    private static void mergeSections(ObjectNode document) {
        for (ObjectNode secret : SecretSealer.secrets(document)) {
            if (secret.path("stringData") instanceof ObjectNode texts) {
                ObjectNode data =
                        secret.path("data") instanceof ObjectNode existing ? existing : secret.putObject("data");
                data.setAll(texts);
                secret.remove("stringData");
                sort(secret);
            }
        }
    }

    private static void hide(SecretValue value, String mask) {
        value.parent().put(value.field(), mask);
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

    /** Returns every value of a Secret, keyed by a path that stays the same in the next version of the application. */
    private static Map<String, SecretValue> values(ObjectNode document) {
        Map<String, SecretValue> values = new HashMap<>();
        Map<String, Integer> repeats = new HashMap<>();
        for (JsonNode component : document.at("/spec/components")) {
            SecretValue.allIn(component.path("manifests")).forEach(value -> {
                // number repeated paths: a key may occur under both data and stringData, and a Secret may occur in
                // several templates
                String place = component.path("name").asText() + "/" + value.secret() + "/" + value.field();
                values.put(place + "/" + repeats.merge(place, 1, Integer::sum), value);
            });
        }
        return values;
    }

    /**
     * Replaces each mask in an edited document with the value that the stored version has in the same place: the same
     * component, Secret, section and key. Any other mask stays, and is refused when the document is checked.
     */
    public static void unmask(ObjectNode edited, AppKey application, ApplicationSpec stored) {
        Map<String, SecretValue> kept = values(unmasked(application, stored));
        values(edited).forEach((place, value) -> {
            SecretValue old = kept.get(place);
            if (value.isMask() && old != null && old.section().equals(value.section())) {
                value.parent().set(value.field(), old.content());
            }
        });
    }

    /** Returns a copy of a document with its Secrets masked, and its fields in the same order. */
    public static ObjectNode masked(ObjectNode document) {
        ObjectNode copy = document.deepCopy();
        values(copy).values().forEach(value -> hide(value, HIDDEN));
        return copy;
    }

    /** Whether a document, which need not be valid, has a mask as a value of a Secret. */
    public static boolean hasMasks(JsonNode document) {
        return SecretValue.allIn(document).stream().anyMatch(SecretValue::isMask);
    }
}
