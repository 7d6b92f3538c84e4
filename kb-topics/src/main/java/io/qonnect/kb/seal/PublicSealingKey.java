package io.qonnect.kb.seal;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The half of a {@link SealingKey} that seals, and that anybody may know.
 *
 * @param text an X25519 key in base64url, as the parameter {@code x} of RFC 8037
 */
public record PublicSealingKey(@JsonValue String text) {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{43}");
    private static final int ID_LENGTH = 16;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public PublicSealingKey {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("a public key is 43 characters of base64url");
        }
    }

    /** Reads a key that a user or an agent gives. */
    public static PublicSealingKey parse(String text) throws SealException {
        if (!FORM.matcher(text).matches()) {
            throw new SealException(
                    SealException.Reason.Malformed, "is not a public key, which has 43 characters of base64url");
        }
        return new PublicSealingKey(text);
    }

    /** Returns the name by which sealed texts and messages refer to the key. */
    public String id() {
        return Sha256.hex(text.getBytes(StandardCharsets.US_ASCII)).substring(0, ID_LENGTH);
    }

    /**
     * Seals content so that it opens only with the private key, and only for the same place.
     *
     * @param place where the content belongs, such as {@code secret:shop/db/password}; everybody can read it
     * @throws SealException if the key is one of the few values that X25519 forbids
     */
    public String seal(String place, byte[] content) throws SealException {
        return JweCipher.encrypt(this, place, content);
    }
}
