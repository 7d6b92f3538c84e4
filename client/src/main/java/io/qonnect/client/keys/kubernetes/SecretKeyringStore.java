package io.qonnect.client.keys.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.keys.KeyringStore;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Keys in a Kubernetes Secret, under {@value #KEY}. A new Secret has neither an owner nor the labels by which Helm and
 * Argo CD recognise their objects, so neither of them deletes it.
 */
public record SecretKeyringStore(SecretClient client, String secret) implements KeyringStore {
    public static final String KEY = "keys.json";

    @Override
    public String name() {
        return "the Secret " + secret;
    }

    @Override
    public Optional<Keyring> read() {
        return client.get(secret).map(this::keysOf);
    }

    private Keyring keysOf(JsonNode object) {
        if (!object.path("data").hasNonNull(KEY)) {
            throw RequestFailed.refused(
                    "The Secret " + secret + " exists, and has no entry " + KEY + ". Nothing was changed.");
        }
        try {
            byte[] text =
                    Base64.getDecoder().decode(object.path("data").path(KEY).asText());
            return Keyring.parse(new String(text, StandardCharsets.UTF_8));
        } catch (SealException malformed) {
            throw RequestFailed.refused(
                    "The entry " + KEY + " of " + name() + " " + malformed.getMessage() + ". Nothing was changed.");
        }
    }

    @Override
    public boolean replace(Optional<Keyring> expected, Keyring next) {
        Optional<ObjectNode> present = client.get(secret);
        if (!KeyringStore.areSame(present.map(this::keysOf), expected)) {
            return false;
        }
        try {
            present.ifPresentOrElse(
                    object -> client.replace(withKeys(object, next)), () -> client.create(manifest(secret, next)));
            return true;
        } catch (RequestFailed failed) {
            // the Secret shows whether the answer was lost, another writer came first, or the write was refused
            Optional<Keyring> now = read();
            if (KeyringStore.areSame(now, expected)) {
                throw failed;
            }
            return now.filter(keys -> keys.keyIds().containsAll(next.keyIds())).isPresent();
        }
    }

    /** Returns a new Secret with the keys. */
    public static ObjectNode manifest(String name, Keyring keys) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        object.putObject("metadata")
                .put("name", name)
                .putObject("annotations")
                .put(
                        "kubernetes.io/description",
                        "The private keys of a QONNECT federation. Its sealed Secrets and backups open only with them.");
        return withKeys(object, keys);
    }

    private static ObjectNode withKeys(ObjectNode object, Keyring keys) {
        object.withObjectProperty("data")
                .put(KEY, Base64.getEncoder().encodeToString(keys.toJson().getBytes(StandardCharsets.UTF_8)));
        return object;
    }
}
