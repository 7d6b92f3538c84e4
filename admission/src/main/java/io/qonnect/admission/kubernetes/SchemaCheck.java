package io.qonnect.admission.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.seal.SealedValue;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks manifests against the Kubernetes schema: misspelt or misplaced fields, wrong types, missing required fields,
 * and data that is not base64.
 */
public final class SchemaCheck {
    /** Error code for data of a Secret or ConfigMap that is not valid base64. */
    public static final String BASE64 = "BASE64";

    /** The start of every text that is shown in place of a value of a Secret. */
    private static final String MASK = "***";

    /** Fields of every object, which are checked or removed elsewhere. */
    private static final Set<String> COMMON_FIELDS = Set.of("apiVersion", "kind", "metadata", "status");

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");

    private static final Pattern ENCODED = Pattern.compile("[A-Za-z0-9+/]*+={0,2}");

    /** The form of all field names of Kubernetes. */
    private static final Pattern FIELD = Pattern.compile("[a-z][A-Za-z0-9]*");

    private final ValueChecks checks;
    private final KubernetesValueCheck rules;

    public SchemaCheck(ValueChecks checks) {
        this.checks = checks;
        this.rules = new KubernetesValueCheck(checks);
    }

    /** Checks an object. For a kind that is not Kubernetes' own, only labels and annotations are checked. */
    public void check(LocatedValue object, String apiVersion, String kind) {
        object.field("metadata")
                .ifPresent(metadata -> metadata.fields().forEach(field -> rules.check("V1ObjectMeta", field)));
        KubernetesSchema.of(apiVersion, kind).ifPresent(type -> checkFields(object, type, COMMON_FIELDS));
    }

    private void check(LocatedValue at, ValueType type) {
        JsonNode value = at.value();
        if (value.isNull() || checks.problems().isFull()) {
            return;
        }
        switch (type.form()) {
            case STRING, TIME -> checks.text(at);
            case BOOLEAN -> checkBoolean(at);
            case INT -> checkInteger(at, value.isInt(), 32);
            case LONG -> checkInteger(at, value.isInt() || value.isLong(), 64);
            case BYTES -> checks.text(at).filter(text -> !isSealed(at)).ifPresent(text -> checkBase64(at, text));
            case QUANTITY -> checkQuantity(at);
            case INT_OR_STRING -> checkIntOrString(at);
            case LIST -> checks.items(at).forEach(item -> check(item, type.elementType()));
            case MAP -> {
                if (checks.isObject(at)) {
                    at.fields().forEach(field -> check(field, type.elementType()));
                }
            }
            case OBJECT -> {
                if (checks.isObject(at)) {
                    checkFields(at, type, Set.of());
                }
            }
            case ANY -> {}
        }
    }

    private void checkFields(LocatedValue object, ValueType type, Set<String> ignoredFields) {
        Map<String, ValueType> known = KubernetesSchema.fields(type);
        Set<String> suggestedFields = new HashSet<>();
        for (LocatedValue field : object.fields()) {
            if (checks.problems().isFull()) {
                return;
            }
            ValueType wanted = known.get(field.key());
            if (wanted == null) {
                unknown(field, known.keySet()).ifPresent(suggestedFields::add);
            } else if (!ignoredFields.contains(field.key())) {
                check(field, wanted);
                rules.check(type.object(), field);
            }
        }
        known.forEach((name, wanted) -> {
            if (wanted.required() && !ignoredFields.contains(name) && !suggestedFields.contains(name)) {
                checks.required(object, name, "Write it, as no cluster takes the object without");
            }
        });
    }

    /**
     * Rejects an unknown field if it appears to be misspelt or misplaced. Other unknown fields are accepted, because
     * they may belong to a newer Kubernetes; a cluster that does not support such a field reports the error.
     *
     * @return the field that is probably meant
     */
    private Optional<String> unknown(LocatedValue field, Set<String> known) {
        Optional<String> nearest = DidYouMean.nearest(field.key(), known);
        if (nearest.isPresent()
                || KubernetesSchema.hasField(field.key())
                || !FIELD.matcher(field.key()).matches()) {
            String guess = DidYouMean.hint(field.key(), known);
            checks.add(field.problem(
                    ErrorCodes.UNKNOWN_FIELD,
                    "is not known to Kubernetes",
                    "a cluster refuses an object with a field that it does not know",
                    guess.isEmpty() ? "Remove it, or put it where it belongs" : guess));
        }
        return nearest;
    }

    private void checkBoolean(LocatedValue at) {
        if (!at.value().isBoolean()) {
            String rawText = at.value().asText();
            boolean clear = rawText.equals("true") || rawText.equals("false");
            reportWrongType(
                    at,
                    "it must be true or false, without quotes",
                    clear ? fixHint(at, rawText) : "Write one of the two");
        }
    }

    private void checkInteger(LocatedValue at, boolean fits, int bits) {
        if (!fits) {
            String rawText = at.value().asText();
            reportWrongType(
                    at,
                    "it must be a whole number of " + bits + " bits, without quotes",
                    at.value().isTextual() && NUMBER.matcher(rawText).matches()
                            ? fixHint(at, rawText)
                            : "Write such a number");
        }
    }

    private void checkIntOrString(LocatedValue at) {
        if (!at.value().isInt() && !at.value().isTextual()) {
            reportWrongType(at, "it must be a whole number or text", "Write one of the two");
        }
    }

    private void checkQuantity(LocatedValue at) {
        if (!at.value().isNumber() && !at.value().isTextual()) {
            reportWrongType(at, "it must be an amount, such as \"1.5Gi\"", "Write one");
            return;
        }
        var amount = KubernetesQuantityParser.units(at.value().asText());
        if (!amount.isOk()) {
            checks.add(at.problem(ErrorCodes.QUANTITY, amount.found(), amount.allowed(), "Correct it"));
        }
    }

    /** Whether an API server takes a text as base64. */
    public static boolean isBase64(String text) {
        String data = text.replace("\n", "").replace("\r", "");
        return data.length() % 4 == 0 && ENCODED.matcher(data).matches();
    }

    private void checkBase64(LocatedValue at, String text) {
        if (isBase64(text)) {
            return;
        }
        if (at.isSecret() && text.startsWith(MASK)) {
            checks.add(at.problem(
                    ErrorCodes.MASKED_SECRET,
                    "is a mask",
                    "that mask only stands for a hidden value",
                    "Write the real value"));
            return;
        }
        checks.add(at.problem(
                BASE64,
                "is not base64",
                "a cluster takes nothing else there",
                at.path().contains("binaryData")
                        ? "Encode it, or write it under data as it is"
                        : "Encode it, or write it under stringData as it is"));
    }

    private void reportWrongType(LocatedValue at, String allowed, String fix) {
        checks.add(at.wrong(ErrorCodes.TYPE, allowed, fix));
    }

    private static String fixHint(LocatedValue at, String value) {
        return at.key().isEmpty() ? "Write " + value : "Write " + SafeText.plain(at.key()) + ": " + value;
    }

    /** Whether a value is a sealed one of a Secret, which has a check of its own. */
    private static boolean isSealed(LocatedValue at) {
        return at.isSecret() && SealedValue.isSealed(at.value());
    }
}
