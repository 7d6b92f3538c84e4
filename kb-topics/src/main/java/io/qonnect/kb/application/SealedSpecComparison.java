package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;

/**
 * Compares specifications without a key. Clear values can be compared with each other, and so can values that Intake has
 * given a digest. Only Intake can compare any other pair.
 */
public final class SealedSpecComparison {
    private SealedSpecComparison() {}

    /** Whether different hashes prove that two specifications differ. */
    public static boolean isDecidable(ApplicationSpec one, ApplicationSpec other) {
        return !(SealedSpecs.hasSealedValues(one) || SealedSpecs.hasSealedValues(other))
                || (hasOnlyDigests(one) && hasOnlyDigests(other));
    }

    /** Whether two specifications differ at most in values that only Intake can compare. False if their hashes decide. */
    public static boolean mayBeSame(ApplicationSpec one, ApplicationSpec other) {
        return !isDecidable(one, other) && hashWithoutValues(one).equals(hashWithoutValues(other));
    }

    /** Returns a component in a form that is equal for equal values, although Intake has sealed them separately. */
    public static ComponentSpec withoutCiphertext(ComponentSpec component) {
        return component.withManifests(component.manifests().stream()
                .map(SecretSealer::withoutCiphertext)
                .toList());
    }

    private static boolean hasOnlyDigests(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .allMatch(manifest -> !SecretSealer.hasClearValues(manifest)
                        && SecretSealer.sealedValues(manifest).stream().allMatch(value -> value.digest() != null));
    }

    private static String hashWithoutValues(ApplicationSpec spec) {
        return ApplicationSpecHasher.of(spec.withComponents(spec.components().stream()
                .map(component -> component.withManifests(component.manifests().stream()
                        .map(SealedSpecComparison::withoutValues)
                        .toList()))
                .toList()));
    }

    /** Returns a copy in which each Secret has only its keys, all in one section. */
    private static JsonNode withoutValues(JsonNode manifest) {
        JsonNode copy = manifest.deepCopy();
        for (ObjectNode secret : SecretSealer.secrets(copy)) {
            ObjectNode keys = secret.objectNode();
            for (String section : List.of("data", "stringData")) {
                secret.path(section).fieldNames().forEachRemaining(key -> keys.put(key, ""));
                secret.remove(section);
            }
            secret.set("data", keys);
        }
        return copy;
    }
}
