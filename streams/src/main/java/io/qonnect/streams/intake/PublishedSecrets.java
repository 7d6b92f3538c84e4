package io.qonnect.streams.intake;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.generated.ConfigComparison;
import io.qonnect.admission.generated.EarlierObjects;
import io.qonnect.admission.generated.GeneratedValueKeeper;
import io.qonnect.admission.seal.DocumentOpener;
import io.qonnect.admission.seal.ValueCount;
import io.qonnect.admission.seal.VersionSealer;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.text.Phrases;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of Secrets in one published document, which Intake brings into the form that it stores. */
final class PublishedSecrets {
    private static final int MAX_NAMES = 5;

    private final LocatedValue document;
    private final SealingState sealing;
    private final ValueCount values;

    PublishedSecrets(LocatedValue document, SealingState sealing) {
        this.document = document;
        this.sealing = sealing;
        this.values = ValueCount.of(document.value());
    }

    /**
     * Returns the application as it is to be stored. The digests and references that a writer sends count for nothing.
     *
     * @param written what the reader has made of the document without keys
     * @param earlier the objects from which generated values are kept
     */
    ReadResult<Application> toStoredForm(Application written, EarlierObjects earlier) {
        if (exposesValues() && sealing.refusesClear()) {
            return refused(
                    ErrorCodes.CLEAR_SECRET,
                    "has clear values in " + exposedSecrets(),
                    "this federation accepts only sealed values",
                    "Change them, since they now lie in " + Topics.SPECS
                            + ", and publish with the current command line or seal them with `qonnect seal`");
        }
        return GeneratedValueAnnotation.read(document.value()).isEmpty()
                ? convert(written)
                : keepAndConvert(written.key().namespace(), earlier);
    }

    private ReadResult<Application> keepAndConvert(String namespace, EarlierObjects earlier) {
        ConfigComparison comparison = sealing.keys()
                .map(keys -> ConfigComparison.opening(namespace, keys))
                .orElse(ConfigComparison.CERTAINLY_SAME);
        DocumentParseResult kept = StrictDocumentParser.inspect(Json.bytes(
                GeneratedValueKeeper.keep(document, earlier, comparison).document()));
        return ApplicationReader.read(kept)
                .then(application -> new PublishedSecrets(kept.document().orElseThrow(), sealing).convert(application));
    }

    private ReadResult<Application> convert(Application written) {
        if (values.sealed() == 0 && !exposesValues()) {
            return ReadResult.ok(written);
        }
        Keyring keys = sealing.keys().orElse(null);
        if (keys == null) {
            return sealing.seals()
                    ? refused(
                            ErrorCodes.SEALING_UNAVAILABLE,
                            "has a Secret",
                            "Streams lacks the keys of the federation, so it can neither open nor seal values",
                            "Have an operator run `qonnect doctor`, and publish again afterwards")
                    : refused(
                            ErrorCodes.SEALED_KEY,
                            "has sealed values",
                            "this federation does not seal, and has no key for them",
                            "Publish the clear values, or have an operator turn sealing on");
        }
        if (values.sealed() == 0) {
            return VersionSealer.seal(written, keys);
        }
        DocumentOpener opener = new DocumentOpener(written.key().namespace(), keys);
        return sealing.seals() ? opener.read(document).then(opener::sealAgain) : opener.read(document);
    }

    /** Returns the warning that values lie in {@code specs} in clear, whatever becomes of the record. */
    List<StreamEffect> warning(IncomingRecord record, @Nullable AppKey application) {
        if (!exposesValues()) {
            return List.of();
        }
        String name = application == null ? null : application.toString();
        return List.of(new StreamEffect.EmitEvent(
                Severity.Warning,
                EventReasons.SECRET_EXPOSED,
                name,
                null,
                "The record in " + record.place() + " has clear values in " + exposedSecrets()
                        + ". They can be read there until the record expires. Change them, and publish with the current command line or seal them with `qonnect seal`.",
                record.change().author(),
                null));
    }

    private boolean exposesValues() {
        return sealing.seals() && values.clear() > 0;
    }

    private String exposedSecrets() {
        List<String> names = SecretSealer.secrets(document.value()).stream()
                .filter(SecretSealer::hasClearValues)
                .map(secret -> SafeText.quoted(secret.at("/metadata/name").asText()))
                .distinct()
                .toList();
        return (names.size() == 1 ? "the Secret " : "the Secrets ") + Phrases.firstOf(names, MAX_NAMES);
    }

    private static ReadResult<Application> refused(String code, String found, String allowed, String fix) {
        return ReadResult.refused(List.of(Problem.ofDocument(code, found, allowed, fix)));
    }
}
