package io.qonnect.admission.seal;

import io.qonnect.admission.application.ApplicationSizeLimits;
import io.qonnect.admission.manifest.SealedValueCheck;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;
import java.util.Map;

/** Converts an accepted version between its clear form and the sealed form that Intake stores. */
public final class VersionSealer {
    private VersionSealer() {}

    /** Returns an application with sealed values, or why it would be too large with them. */
    public static ReadResult<Application> seal(Application application, Keyring keys) {
        return seal(application, keys, Map.of());
    }

    static ReadResult<Application> seal(Application application, Keyring keys, Map<String, Envelope> opened) {
        ValueCount values = ValueCount.of(application.spec());
        if (values.all() > SealedValueCheck.MAX_VALUES) {
            return ReadResult.refused(List.of(SealedValueCheck.tooMany(values.all())));
        }
        String namespace = application.key().namespace();
        ReferenceFinder references = new ReferenceFinder(namespace, application.spec());
        return edit(application, manifest -> SecretSealer.seal(manifest, namespace, keys, references, opened))
                .then(VersionSealer::checkSize);
    }

    /** Returns an application with clear values, or why one of them does not open. */
    public static ReadResult<Application> open(Application application, Keyring keys) {
        return edit(
                application,
                manifest -> SecretSealer.open(manifest, application.key().namespace(), keys));
    }

    private static ReadResult<Application> edit(Application application, SealedSpecs.SecretEditor editor) {
        try {
            return ReadResult.ok(new Application(application.key(), SealedSpecs.edit(application.spec(), editor)));
        } catch (SealException e) {
            return ReadResult.refused(List.of(Problem.atPath(
                    ErrorCodes.SEALED_KEY,
                    "a value",
                    String.valueOf(e.getMessage()),
                    "Streams needs every key that the federation has used",
                    "Restore its key file")));
        }
    }

    private static ReadResult<Application> checkSize(Application sealed) {
        int bytes = Json.bytes(sealed.wish(0)).length;
        return bytes <= ApplicationSizeLimits.MAX_WISH_BYTES
                ? ReadResult.ok(sealed)
                : ReadResult.refused(List.of(Problem.ofDocument(
                        ErrorCodes.TOO_LARGE,
                        "is " + bytes + " bytes long with sealed values",
                        "at most " + ApplicationSizeLimits.MAX_WISH_BYTES
                                + " are taken, and sealing adds a third to each value",
                        "Make it smaller")));
    }
}
