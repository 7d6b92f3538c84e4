package io.qonnect.kb.seal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.regex.Pattern;

/** An X25519 key pair of a federation or an agent. It is stored as a JSON Web Key, as RFC 8037 defines it. */
public final class SealingKey {
    private static final Pattern PRIVATE = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final PublicSealingKey publicKey;
    private final String privateKey;

    SealingKey(PublicSealingKey publicKey, String privateKey) {
        this.publicKey = publicKey;
        this.privateKey = privateKey;
    }

    public static SealingKey generate() {
        return JweCipher.generate();
    }

    public static SealingKey fromJwk(JsonNode jwk) throws SealException {
        if (!jwk.path("kty").asText().equals("OKP")
                || !jwk.path("crv").asText().equals("X25519")
                || !PRIVATE.matcher(jwk.path("d").asText()).matches()) {
            throw new SealException(SealException.Reason.Malformed, "is not a private X25519 key in the format JWK");
        }
        return new SealingKey(
                PublicSealingKey.parse(jwk.path("x").asText()), jwk.path("d").asText());
    }

    /** Returns the key with its private half. */
    public ObjectNode toJwk() {
        return Json.mapper()
                .createObjectNode()
                .put("kty", "OKP")
                .put("crv", "X25519")
                .put("kid", publicKey.id())
                .put("x", publicKey.text())
                .put("d", privateKey);
    }

    public PublicSealingKey publicKey() {
        return publicKey;
    }

    String privateKey() {
        return privateKey;
    }

    /** Returns the content of an envelope that was sealed for this key and the given place. */
    public byte[] open(String place, Envelope envelope) throws SealException {
        if (!envelope.keyId().equals(publicKey.id())) {
            throw envelope.unknownKey();
        }
        envelope.requirePlace(place);
        return JweCipher.decrypt(this, envelope);
    }

    @Override
    public String toString() {
        return "key " + publicKey.id();
    }
}
