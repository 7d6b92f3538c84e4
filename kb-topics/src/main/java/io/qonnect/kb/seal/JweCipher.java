package io.qonnect.kb.seal;

import java.util.Map;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwe.JsonWebEncryption;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.OctetKeyPairJsonWebKey;
import org.jose4j.jwk.OkpJwkGenerator;
import org.jose4j.lang.JoseException;

/** The calls to jose4j. They stand in one class, so that a process that never seals or opens does not load the library. */
final class JweCipher {
    private static final String CURVE = OctetKeyPairJsonWebKey.SUBTYPE_X25519;

    private JweCipher() {}

    static SealingKey generate() {
        try {
            Map<String, Object> jwk =
                    OkpJwkGenerator.generateJwk(CURVE).toParams(JsonWebKey.OutputControlLevel.INCLUDE_PRIVATE);
            return new SealingKey(new PublicSealingKey(String.valueOf(jwk.get("x"))), String.valueOf(jwk.get("d")));
        } catch (JoseException e) {
            throw new IllegalStateException("this Java runtime has no X25519; it needs the module jdk.crypto.ec", e);
        }
    }

    static String encrypt(PublicSealingKey key, String place, byte[] content) throws SealException {
        if (content.length == 0) {
            throw new IllegalArgumentException("jose4j cannot open an empty content");
        }
        JsonWebEncryption jwe = new JsonWebEncryption();
        jwe.setAlgorithmHeaderValue(Envelope.KEY_AGREEMENT);
        jwe.setEncryptionMethodHeaderParameter(Envelope.ENCRYPTION);
        jwe.setKeyIdHeaderValue(key.id());
        jwe.setHeader(Envelope.PLACE, place);
        jwe.setPlaintext(content);
        try {
            jwe.setKey(new OctetKeyPairJsonWebKey(Map.of("kty", "OKP", "crv", CURVE, "x", key.text())).getPublicKey());
            return jwe.getCompactSerialization();
        } catch (JoseException unusable) {
            throw new SealException(SealException.Reason.Malformed, "is not a usable X25519 key");
        }
    }

    static byte[] decrypt(SealingKey key, Envelope envelope) throws SealException {
        JsonWebEncryption jwe = new JsonWebEncryption();
        jwe.setAlgorithmConstraints(only(Envelope.KEY_AGREEMENT));
        jwe.setContentEncryptionAlgorithmConstraints(only(Envelope.ENCRYPTION));
        try {
            jwe.setKey(new OctetKeyPairJsonWebKey(Map.of(
                            "kty", "OKP", "crv", CURVE, "x", key.publicKey().text(), "d", key.privateKey()))
                    .getPrivateKey());
            jwe.setCompactSerialization(envelope.text());
            return jwe.getPlaintextBytes();
        } catch (JoseException | RuntimeException damaged) {
            // jose4j throws unchecked exceptions for a header whose fields have other types than it expects
            throw new SealException(SealException.Reason.Damaged, "was changed after it had been sealed");
        }
    }

    private static AlgorithmConstraints only(String algorithm) {
        return new AlgorithmConstraints(AlgorithmConstraints.ConstraintType.PERMIT, algorithm);
    }
}
