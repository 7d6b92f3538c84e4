package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks the sealed values of a document as far as that needs no key: their form, number and place. A sealed value
 * that stands anywhere else than under {@code data} of a Secret would never be opened, and a pod would get the ciphertext.
 */
public final class SealedValueCheck {
    /** The most values that are sealed in one application. Each takes Intake and the lead about a millisecond. */
    public static final int MAX_VALUES = 1_000;

    /** Matches the start of a sealed value, which no password has by chance. {@code eyJ} begins every header. */
    private static final Pattern SEALED = Pattern.compile(SealedValue.PREFIX + "\\s{0,64}+eyJ[\\w-]{100,2048}+\\.\\.");

    /** The same start in base64, as {@code b64enc} of Helm or a generator of Kustomize leaves it. */
    private static final String ENCODED = "c2VhbGVkOmV5S";

    /** The annotation in which kubectl repeats a whole object. It reaches no cluster. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final ProblemCollector problems = new ProblemCollector();
    private final Optional<String> namespace;
    private int count;

    private SealedValueCheck(Optional<String> namespace) {
        this.namespace = namespace;
    }

    /**
     * Returns the problems of all sealed values in a document.
     *
     * @param namespace empty = the application's namespace is invalid, so places are not checked
     */
    public static List<Problem> problems(LocatedValue document, Optional<String> namespace) {
        SealedValueCheck check = new SealedValueCheck(namespace);
        check.visit(document, false);
        return check.count > MAX_VALUES ? List.of(tooMany(check.count)) : check.problems.list();
    }

    public static Problem tooMany(int count) {
        return Problem.ofDocument(
                ErrorCodes.TOO_LARGE,
                "has " + count + " values of Secrets",
                "at most " + MAX_VALUES + " are sealed",
                "Make several applications of it");
    }

    /** Returns the problem of a value that does not parse or open. */
    public static Problem refusal(LocatedValue at, SealException failure) {
        String found = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case WrongPlace ->
                at.problem(
                        ErrorCodes.SEALED_PLACE,
                        found,
                        "a value opens only in the namespace, Secret and key for which it was sealed",
                        "Seal the clear value again where it stands now");
            case UnknownKey ->
                at.problem(
                        ErrorCodes.SEALED_KEY,
                        found,
                        "only values that are sealed for a key of this federation open",
                        "Seal the clear value for the key that `qonnect keys public` prints");
            case TooLarge ->
                at.problem(ErrorCodes.TOO_LARGE, found, "a sealed value must fit into a record", "Make it smaller");
            case Malformed, Damaged ->
                at.problem(
                        ErrorCodes.SEALED_VALUE,
                        found,
                        "a sealed value must stay exactly as it was written",
                        "Copy it again, or seal the clear value again");
        };
    }

    /** Whether a value is what {@link SecretSealer#secrets} takes for a Secret. */
    public static boolean isSecret(LocatedValue at) {
        return at.value().isObject() && at.value().path("kind").asText().equals("Secret");
    }

    private void visit(LocatedValue at, boolean inSecret) {
        if (at.value().isTextual()) {
            checkNotSealed(at);
        }
        boolean secret = !inSecret && isSecret(at);
        for (LocatedValue field : at.fields()) {
            if (secret && field.key().equals("data") && field.value().isObject()) {
                field.fields().forEach(value -> checkData(at, value));
            } else if (!field.key().equals(LAST_APPLIED)) {
                visit(field, inSecret || secret);
            }
        }
        at.items().forEach(item -> visit(item, inSecret));
    }

    private void checkData(LocatedValue secret, LocatedValue at) {
        Optional<SealedValue> sealed = SealedValue.of(at.value());
        if (sealed.isEmpty()) {
            visit(at, true);
            return;
        }
        if (++count > MAX_VALUES) {
            return;
        }
        try {
            Envelope envelope = Envelope.parse(sealed.get().jwe());
            if (namespace.isPresent()) {
                envelope.requirePlace(SecretSealer.place(namespace.get(), secret.value(), at.key()));
            }
        } catch (SealException e) {
            problems.add(refusal(at, e));
        }
    }

    private void checkNotSealed(LocatedValue at) {
        String text = at.value().textValue();
        if (text.startsWith(ENCODED)) {
            problems.add(at.problem(
                    ErrorCodes.SEALED_VALUE,
                    "is a sealed value that was encoded with base64",
                    "a pod would get the ciphertext",
                    "Write it under data of its Secret as it is"));
        } else if (text.contains(SealedValue.PREFIX) && SEALED.matcher(text).find()) {
            problems.add(at.problem(
                    ErrorCodes.SEALED_VALUE,
                    "holds a sealed value",
                    "only whole values under data of a Secret are opened, so a pod would get the ciphertext",
                    "Write it under data of the Secret for which it was sealed"));
        }
    }
}
