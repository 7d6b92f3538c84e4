package io.qonnect.admission.seal;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.seal.SecretSealer;

/** How many values of Secrets a version has in each form. */
public record ValueCount(int clear, int sealed) {
    public static final ValueCount NONE = new ValueCount(0, 0);

    public static ValueCount of(Wish wish) {
        return wish.wanted().map(ValueCount::of).orElse(NONE);
    }

    public static ValueCount of(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .map(ValueCount::of)
                .reduce(NONE, ValueCount::plus);
    }

    /** Counts the values in a manifest or a whole document. */
    public static ValueCount of(JsonNode tree) {
        return SecretSealer.secrets(tree).stream()
                .map(secret -> new ValueCount(
                        SecretSealer.clearKeys(secret).size(),
                        SecretSealer.sealedKeys(secret).size()))
                .reduce(NONE, ValueCount::plus);
    }

    private ValueCount plus(ValueCount other) {
        return new ValueCount(clear + other.clear, sealed + other.sealed);
    }

    public int all() {
        return clear + sealed;
    }
}
