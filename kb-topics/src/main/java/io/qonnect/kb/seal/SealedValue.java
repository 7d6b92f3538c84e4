package io.qonnect.kb.seal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The text that stands for one value under {@code data} of a Secret: {@code sealed:JWE[:DIGEST][ REFERENCE...]}. A writer
 * makes the JWE, and Intake adds the rest. The colon is not base64, so an API server refuses a Secret that was not
 * opened, and no pod gets the text as its password.
 *
 * @param jwe not checked; see {@link Envelope#parse}
 * @param digest the {@link Keyring#digest} of the value; null = Intake has not seen the value yet
 * @param references the placeholders and the application's Services that the value mentions, for readers without a key
 */
public record SealedValue(String jwe, @Nullable String digest, List<String> references) {
    public static final String PREFIX = "sealed:";

    public SealedValue {
        references = List.copyOf(references);
    }

    /** Splits a value under {@code data} into its parts; empty = the value is clear. */
    public static Optional<SealedValue> of(JsonNode value) {
        if (!isSealed(value)) {
            return Optional.empty();
        }
        // an editor may have folded the line, or ended it
        List<String> words =
                List.of(value.textValue().substring(PREFIX.length()).strip().split("\\s++", -1));
        String[] parts = words.get(0).split(":", 2);
        return Optional.of(
                new SealedValue(parts[0], parts.length == 2 ? parts[1] : null, words.subList(1, words.size())));
    }

    public static boolean isSealed(JsonNode value) {
        return value.isTextual() && value.textValue().startsWith(PREFIX);
    }

    /** Returns the place for which a value is sealed. It opens nowhere else. */
    public static String place(String namespace, String secret, String key) {
        return "secret:" + namespace + "/" + secret + "/" + key;
    }

    public String text() {
        return PREFIX
                + jwe
                + (digest == null ? "" : ":" + digest)
                + (references.isEmpty() ? "" : " " + String.join(" ", references));
    }

    /** Returns the value in a form that is equal for equal contents, although each sealing gives another ciphertext. */
    SealedValue withoutCiphertext() {
        return digest == null ? this : new SealedValue("", digest, List.of());
    }
}
