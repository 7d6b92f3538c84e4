package io.qonnect.kb.seal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The private keys of a federation, which only leads and Streams have. The newest key seals. Earlier keys stay, because
 * Git, versions and backups have values that were sealed for them. One further key makes {@link #digest digests}. A
 * rotation keeps that key, so that equal values remain equal. A keyring is stored as a JWK Set.
 */
public final class Keyring {
    public static final int MAX_LENGTH = 256 * 1024;

    private static final String HMAC = "HmacSHA256";
    private static final int DIGEST_KEY_BYTES = 32;
    private static final int DIGEST_BYTES = 16;
    private static final Pattern DIGEST_KEY = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final List<SealingKey> keys;
    private final byte[] digestKey;

    private Keyring(List<SealingKey> keys, byte[] digestKey) {
        this.keys = List.copyOf(keys);
        this.digestKey = digestKey;
    }

    public static Keyring generate() {
        byte[] digestKey = new byte[DIGEST_KEY_BYTES];
        new SecureRandom().nextBytes(digestKey);
        return new Keyring(List.of(SealingKey.generate()), digestKey);
    }

    public static Keyring parse(String text) throws SealException {
        if (text.length() > MAX_LENGTH) {
            throw new SealException(SealException.Reason.TooLarge, "is longer than 256 KiB");
        }
        JsonNode set = Json.tryRead(text.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                .orElseThrow(Keyring::malformed);
        List<SealingKey> keys = new ArrayList<>();
        List<String> digestKeys = new ArrayList<>();
        for (JsonNode jwk : set.path("keys")) {
            if (jwk.path("kty").asText().equals("oct")) {
                digestKeys.add(jwk.path("k").asText());
            } else {
                keys.add(SealingKey.fromJwk(jwk));
            }
        }
        if (keys.isEmpty()
                || digestKeys.size() != 1
                || !DIGEST_KEY.matcher(digestKeys.get(0)).matches()) {
            throw malformed();
        }
        return new Keyring(keys, Base64.getUrlDecoder().decode(digestKeys.get(0)));
    }

    private static SealException malformed() {
        return new SealException(
                SealException.Reason.Malformed,
                "is not a JWK Set with one key for digests and at least one X25519 key");
    }

    /** Returns all private keys, as {@link #parse} reads them. */
    public String toJson() {
        ObjectNode set = Json.mapper().createObjectNode();
        ArrayNode all = set.putArray("keys");
        all.addObject()
                .put("kty", "oct")
                .put("alg", "HS256")
                .put("k", Base64.getUrlEncoder().withoutPadding().encodeToString(digestKey));
        keys.forEach(key -> all.add(key.toJwk()));
        return set.toPrettyString() + "\n";
    }

    /** Returns this keyring with a new key, which seals from then on. */
    public Keyring rotated() {
        List<SealingKey> all = new ArrayList<>(keys);
        all.add(SealingKey.generate());
        return new Keyring(all, digestKey);
    }

    /** Returns the key for which values are sealed now. */
    public PublicSealingKey newest() {
        return keys.getLast().publicKey();
    }

    /** Returns the ids of the keys that open values, oldest first. */
    public List<String> keyIds() {
        return keys.stream().map(key -> key.publicKey().id()).toList();
    }

    /** Returns the content of an envelope that was sealed for any of the keys, and for the given place. */
    public byte[] open(String place, Envelope envelope) throws SealException {
        return keys.stream()
                .filter(key -> key.publicKey().id().equals(envelope.keyId()))
                .findFirst()
                .orElseThrow(envelope::unknownKey)
                .open(place, envelope);
    }

    /**
     * Returns an HMAC, which shows whether two contents are equal without helping to guess them. Equal contents in
     * different places have different digests.
     */
    public String digest(String place, byte[] content) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(digestKey, HMAC));
            // the quotes mark where the place ends
            mac.update(Json.bytes(place));
            return HexFormat.of().formatHex(mac.doFinal(content), 0, DIGEST_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }

    @Override
    public String toString() {
        return "keys " + keyIds();
    }

    /**
     * Returns a keyring with the keys of both. This keyring's newest key keeps sealing, unless the other keyring is a
     * later state of this one.
     */
    public Keyring mergedWith(Keyring other) {
        if (other.keyIds().containsAll(keyIds())) {
            return other;
        }
        List<String> own = keyIds();
        List<SealingKey> all = new ArrayList<>(other.keys);
        all.removeIf(key -> own.contains(key.publicKey().id()));
        all.addAll(keys);
        return new Keyring(all, digestKey);
    }
}
