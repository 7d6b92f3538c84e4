package io.qonnect.client.changes.seal;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.change.SecretValue;
import io.qonnect.admission.document.AmbiguousScalar;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.SopsDetector;
import io.qonnect.admission.kubernetes.SchemaCheck;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SecretSealer;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the mistakes in Secrets that sealing would hide, and sealed values that will not open where they stand. */
final class SealableSecretCheck {
    private final Optional<String> namespace;
    private final ProblemCollector problems;

    /** Creates a check. Without a namespace, the places of sealed values are not checked. */
    SealableSecretCheck(Optional<String> namespace, ProblemCollector problems) {
        this.namespace = namespace;
        this.problems = problems;
    }

    void check(LocatedValue document) {
        check(document, false);
    }

    /** Checks the Secrets under a value. A template in a custom resource follows rules that only its operator knows. */
    private void check(LocatedValue at, boolean isTemplate) {
        String kind = at.value().path("kind").asText();
        if (kind.equals("Secret")) {
            SopsDetector.problem(at).ifPresentOrElse(problems::add, () -> checkSecret(at, isTemplate));
            return;
        }
        if (!isTemplate && looksLikeSecret(at.value(), kind)) {
            problems.add(at.problem(
                    ErrorCodes.KIND_NOT_ALLOWED,
                    "looks like a Secret, but is not of the kind Secret",
                    "the values of other objects would stay in clear",
                    "Write kind: Secret"));
            return;
        }
        boolean hasTemplates =
                isTemplate || !(kind.isEmpty() || kind.endsWith("List") || SecretsFile.isApplication(at));
        Stream.concat(at.fields().stream(), at.items().stream()).forEach(child -> check(child, hasTemplates));
    }

    /** Whether an object is probably a Secret whose kind is misspelt or missing. */
    private static boolean looksLikeSecret(JsonNode object, String kind) {
        String letters = Normalizer.normalize(kind, Normalizer.Form.NFKC)
                .replaceAll("\\W", "")
                .toLowerCase(Locale.ROOT);
        return !object.path("apiVersion").asText().contains("/")
                && (object.has("data") || object.has("stringData"))
                && (letters.matches("secrets?") || (object.has("stringData") && object.has("metadata")));
    }

    private void checkSecret(LocatedValue secret, boolean isTemplate) {
        if (!isTemplate
                && SecretSealer.hasClearValues(secret.value())
                && secret.value().at("/metadata/name").asText().isEmpty()) {
            problems.add(secret.problem(
                    ErrorCodes.MISSING,
                    "is a Secret without metadata.name",
                    "a value is sealed for the name of its Secret",
                    "Name it"));
        }
        for (LocatedValue field : secret.fields()) {
            boolean encoded = field.key().equals("data");
            if (field.value().isNull()) {
                continue;
            }
            if (!encoded && !field.key().equals("stringData")) {
                // the values under a misspelt section would stay in clear, without a word
                DidYouMean.nearest(field.key(), Set.of("data", "stringData"))
                        .filter(any -> !isTemplate && field.value().isObject())
                        .ifPresent(meant -> problems.add(field.problem(
                                ErrorCodes.UNKNOWN_FIELD,
                                "is not known to Kubernetes",
                                "only values under data and stringData are sealed",
                                "Write " + meant)));
            } else if (field.value().isObject()) {
                field.fields().stream()
                        .filter(value -> !value.value().isNull())
                        .forEach(value ->
                                problem(secret, value, encoded, isTemplate).ifPresent(problems::add));
            } else if (!isTemplate) {
                problems.add(field.wrong(ErrorCodes.TYPE, "it must be an object", "Write each value under a key"));
            }
        }
    }

    private Optional<Problem> problem(LocatedValue secret, LocatedValue at, boolean encoded, boolean isTemplate) {
        JsonNode value = at.value();
        if (SealedValue.isSealed(value) && encoded) {
            return sealedProblem(secret, at);
        }
        if (value.asText().startsWith(SealedValue.PREFIX + "eyJ")) {
            return Optional.of(at.problem(
                    ErrorCodes.SEALED_VALUE, "is sealed already", "a sealed value stands under data", "Move it there"));
        }
        if (SecretValue.isMask(value)) {
            return Optional.of(at.problem(
                    ErrorCodes.MASKED_SECRET,
                    "is " + SecretValue.MASK,
                    "that mask only stands for a hidden value",
                    "Write the real value"));
        }
        if (isTemplate) {
            return Optional.empty();
        }
        if (!value.isTextual() || (value instanceof AmbiguousScalar word && !word.isText())) {
            return Optional.of(at.wrong(ErrorCodes.TYPE, "it must be text", "Put it in quotes"));
        }
        return encoded && !SchemaCheck.isBase64(value.textValue())
                ? Optional.of(at.problem(
                        SchemaCheck.BASE64,
                        "is not base64",
                        "a cluster takes nothing else there",
                        "Encode it, or write it under stringData as it is"))
                : Optional.empty();
    }

    private Optional<Problem> sealedProblem(LocatedValue secret, LocatedValue at) {
        try {
            Envelope envelope =
                    Envelope.parse(SealedValue.of(at.value()).orElseThrow().jwe());
            if (namespace.isPresent()) {
                envelope.requirePlace(SecretSealer.place(namespace.get(), secret.value(), at.key()));
            }
            return Optional.empty();
        } catch (SealException refused) {
            return Optional.of(at.problem(
                    refused.reason() == SealException.Reason.WrongPlace
                            ? ErrorCodes.SEALED_PLACE
                            : ErrorCodes.SEALED_VALUE,
                    String.valueOf(refused.getMessage()),
                    "a sealed value opens only unchanged, and under its own namespace, Secret and key"
                            + namespace
                                    .map(name -> "; the namespace here is " + name)
                                    .orElse(""),
                    "Write the clear value in its place and seal the file again, or give the right namespace with -n"));
        }
    }
}
