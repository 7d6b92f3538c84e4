package io.qonnect.admission.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.seal.SecretSealer;
import java.util.Set;
import java.util.TreeSet;

/** Compares two versions without the keys. A value that a writer has sealed may equal any other value. */
public final class SealedVersionMatcher {
    private SealedVersionMatcher() {}

    /** Whether two specifications differ at most in values that only Intake can compare. False if their hashes decide. */
    public static boolean mayBeEqual(ApplicationSpec one, ApplicationSpec other) {
        boolean comparable = (!SealedSpecs.hasSealedValues(one) && !SealedSpecs.hasSealedValues(other))
                || (hasOnlyDigests(one) && hasOnlyDigests(other));
        return !comparable && hashWithoutValues(one).equals(hashWithoutValues(other));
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
                        .map(SealedVersionMatcher::withoutValues)
                        .toList()))
                .toList()));
    }

    private static JsonNode withoutValues(JsonNode manifest) {
        JsonNode copy = manifest.deepCopy();
        for (ObjectNode secret : SecretSealer.secrets(copy)) {
            Set<String> keys = new TreeSet<>(SecretSealer.clearKeys(secret));
            keys.addAll(SecretSealer.sealedKeys(secret));
            if (!keys.isEmpty()) {
                secret.remove("stringData");
                keys.forEach(secret.putArray("data")::add);
            }
        }
        return copy;
    }
}
