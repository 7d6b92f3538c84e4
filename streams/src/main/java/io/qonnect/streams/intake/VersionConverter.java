package io.qonnect.streams.intake;

import io.qonnect.admission.seal.ValueCount;
import io.qonnect.admission.seal.VersionSealer;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.seal.Keyring;
import java.util.Optional;

/**
 * Brings stored versions into the form that the federation wants. The generation stays and the hash changes.
 *
 * @param seals true = values are to be sealed; false = they are to be clear
 */
record VersionConverter(Keyring keys, boolean seals) {
    /** Returns the converter for the present state; empty = Intake has no keys, and converts nothing. */
    static Optional<VersionConverter> of(SealingState sealing) {
        return sealing.keys().map(keys -> new VersionConverter(keys, sealing.seals()));
    }

    boolean mustConvert(ValueCount values) {
        return (seals ? values.clear() : values.sealed()) > 0;
    }

    /** Converts a version that has values. */
    ReadResult<Wish> convert(Wish wish) {
        Application stored = new Application(wish.application(), wish.wanted().orElseThrow());
        return (seals ? VersionSealer.seal(stored, keys) : VersionSealer.open(stored, keys))
                .then(converted -> ReadResult.ok(
                        wish.withSpec(converted.spec()).withHash(ApplicationSpecHasher.of(converted.spec()))));
    }
}
