package io.qonnect.gateway.vertx.login;

import java.security.Key;
import java.util.HexFormat;
import java.util.Optional;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwe.ContentEncryptionAlgorithmIdentifiers;
import org.jose4j.jwe.JsonWebEncryption;
import org.jose4j.jwe.KeyManagementAlgorithmIdentifiers;
import org.jose4j.keys.AesKey;
import org.jose4j.lang.JoseException;

/** Encrypts and authenticates the text of a cookie (JWE with AES-GCM), so that every replica with the key can trust it. */
final class CookieCipher {
    private static final String DIRECT = KeyManagementAlgorithmIdentifiers.DIRECT;
    private static final String CIPHER = ContentEncryptionAlgorithmIdentifiers.AES_256_GCM;

    private final Key key;

    CookieCipher(String secret) {
        key = new AesKey(Digests.bytes(secret));
    }

    /** Returns a cipher with another key, so that a text sealed for one purpose opens for no other. */
    CookieCipher forPurpose(String purpose) {
        return new CookieCipher(purpose + " " + HexFormat.of().formatHex(key.getEncoded()));
    }

    String seal(String text) {
        JsonWebEncryption message = message();
        message.setAlgorithmHeaderValue(DIRECT);
        message.setEncryptionMethodHeaderParameter(CIPHER);
        message.setPayload(text);
        try {
            return message.getCompactSerialization();
        } catch (JoseException impossible) {
            throw new IllegalStateException("Every Java has AES-GCM", impossible);
        }
    }

    /** Decrypts a cookie's text. Returns empty if the text was changed, or was encrypted with another key. */
    Optional<String> open(String sealed) {
        try {
            JsonWebEncryption message = message();
            message.setCompactSerialization(sealed);
            return Optional.of(message.getPayload());
        } catch (JoseException | RuntimeException foreign) {
            // jose4j throws unchecked exceptions for headers and parts of unexpected types and lengths
            return Optional.empty();
        }
    }

    private JsonWebEncryption message() {
        JsonWebEncryption message = new JsonWebEncryption();
        message.setAlgorithmConstraints(new AlgorithmConstraints(ConstraintType.PERMIT, DIRECT));
        message.setContentEncryptionAlgorithmConstraints(new AlgorithmConstraints(ConstraintType.PERMIT, CIPHER));
        message.setKey(key);
        return message;
    }
}
