package io.qonnect.client.changes.seal;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Predicts from the topic {@code keys} whether Intake has the keys for the sealed values of a version. */
public final class SealedKeyCheck {
    private SealedKeyCheck() {}

    /** Returns the ids of the keys for which values are sealed. */
    public static Set<String> keyIds(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .flatMap(manifest -> SecretSealer.sealedValues(manifest).stream())
                .flatMap(value -> keyId(value).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<String> keyId(SealedValue value) {
        try {
            return Optional.of(Envelope.parse(value.jwe()).keyId());
        } catch (SealException malformed) {
            return Optional.empty(); // the reader refuses such a value, with its line
        }
    }

    /** Returns the problem of values that are sealed for a key of another federation, or for one that was lost. */
    public static Optional<Problem> problem(ApplicationSpec spec, SealingStatus sealing) {
        return keyIds(spec).stream()
                .filter(id -> !sealing.keyIds().contains(id))
                .findFirst()
                .map(id -> Problem.ofDocument(
                        ErrorCodes.SEALED_KEY,
                        "has values that were sealed for the key " + id,
                        "this federation does not have that key, and seals for "
                                + sealing.publicKey().id(),
                        "Seal the clear values again for this federation"));
    }
}
