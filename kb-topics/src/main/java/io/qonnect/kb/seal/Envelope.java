package io.qonnect.kb.seal;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A JWE in compact form, with what its header says. Reading the header needs no key, and opening the envelope proves
 * that the header is unchanged.
 */
public final class Envelope {
    static final String KEY_AGREEMENT = "ECDH-ES";
    static final String ENCRYPTION = "A256GCM";
    static final String PLACE = "place";

    /** The size of the largest record of any topic. */
    private static final int MAX_LENGTH = 4 * 1024 * 1024;

    /** Matches header, initialization vector, ciphertext and tag. {@value #KEY_AGREEMENT} sends no encrypted key. */
    private static final Pattern FORM = Pattern.compile("[\\w-]{1,2048}+\\.\\.[\\w-]{16}\\.[\\w-]++\\.[\\w-]{22}");

    private static final Pattern KEY_ID = Pattern.compile("[0-9a-f]{16}");

    /** The fields of a header. Any other is refused, such as {@code zip}, with which a short text can fill the memory. */
    private static final Set<String> HEADER = Set.of("alg", "enc", "epk", "kid", PLACE);

    private final String text;
    private final String keyId;
    private final String place;

    private Envelope(String text, String keyId, String place) {
        this.text = text;
        this.keyId = keyId;
        this.place = place;
    }

    /** Checks the form and the algorithms of a sealed text. */
    public static Envelope parse(String text) throws SealException {
        if (text.length() > MAX_LENGTH) {
            throw new SealException(SealException.Reason.TooLarge, "is longer than 4 MiB");
        }
        JsonNode header = header(text)
                .orElseThrow(() -> new SealException(
                        SealException.Reason.Malformed, "is cut off, or is not a JWE in compact form"));
        Set<String> fields = new HashSet<>();
        header.fieldNames().forEachRemaining(fields::add);
        if (!fields.equals(HEADER)
                || !header.path("alg").asText().equals(KEY_AGREEMENT)
                || !header.path("enc").asText().equals(ENCRYPTION)
                || !header.at("/epk/crv").asText().equals("X25519")
                || !KEY_ID.matcher(header.path("kid").asText()).matches()) {
            throw new SealException(
                    SealException.Reason.Malformed,
                    "does not have the header that QONNECT writes: " + KEY_AGREEMENT + " with X25519, " + ENCRYPTION
                            + ", kid and " + PLACE);
        }
        return new Envelope(
                text, header.path("kid").asText(), header.path(PLACE).asText());
    }

    private static Optional<JsonNode> header(String text) {
        int end = text.indexOf('.');
        // no number of bytes takes 4n + 1 characters of base64
        return !FORM.matcher(text).matches() || end % 4 == 1
                ? Optional.empty()
                : Json.tryRead(Base64.getUrlDecoder().decode(text.substring(0, end)), JsonNode.class);
    }

    public String text() {
        return text;
    }

    /** Returns the {@link PublicSealingKey#id} of the key that opens the envelope. */
    public String keyId() {
        return keyId;
    }

    /** Fails unless the envelope was sealed for a place. */
    public void requirePlace(String expected) throws SealException {
        if (!place.equals(expected)) {
            throw new SealException(SealException.Reason.WrongPlace, "was sealed for another place");
        }
    }

    SealException unknownKey() {
        return new SealException(
                SealException.Reason.UnknownKey, "was sealed for the key " + keyId + ", which is missing");
    }
}
