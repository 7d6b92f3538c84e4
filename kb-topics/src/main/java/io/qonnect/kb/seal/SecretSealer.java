package io.qonnect.kb.seal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Seals and opens the values of all Secrets in a tree, in place. A sealed value always stands under {@code data}. Its
 * content says which section it came from, so opening gives exactly the Secret that was sealed, and no pod restarts.
 */
public final class SecretSealer {
    private static final String DATA = "data";
    private static final String STRING_DATA = "stringData";

    /** The field of a content that says that the Secret had an empty {@code data}, which differs from none for a hash. */
    private static final String EMPTY_DATA = "emptyData";

    /** The annotation in which kubectl repeats the whole object, with its values. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** Contents are padded to a multiple of this size, to hide the length of a password. */
    private static final int PADDING = 64;

    private SecretSealer() {}

    /** Seals the clear values, as a writer does. Values that are sealed already stay as they are. */
    public static void seal(JsonNode tree, String namespace, PublicSealingKey key) throws SealException {
        seal(tree, namespace, (place, clear, content) -> new SealedValue(key.seal(place, content), null, List.of()));
    }

    /**
     * Seals the clear values as Intake stores them, with digests.
     *
     * @param references returns the {@link SealedValue#references} of a Secret that has only the value in question
     */
    public static void seal(
            JsonNode tree, String namespace, Keyring keys, Function<ObjectNode, List<String>> references)
            throws SealException {
        seal(tree, namespace, keys, references, Map.of());
    }

    /**
     * Seals the clear values as Intake stores them, and saves the work for those whose ciphertext it has just opened.
     *
     * @param opened JWEs by the digest of their content, as {@link #open(ObjectNode, String, String, Keyring)} returns them
     */
    public static void seal(
            JsonNode tree,
            String namespace,
            Keyring keys,
            Function<ObjectNode, List<String>> references,
            Map<String, Envelope> opened)
            throws SealException {
        seal(tree, namespace, (place, clear, content) -> {
            String digest = keys.digest(place, content);
            Envelope known = opened.get(digest);
            String jwe = known != null && known.keyId().equals(keys.newest().id())
                    ? known.text()
                    : keys.newest().seal(place, content);
            return new SealedValue(jwe, digest, references.apply(clear));
        });
    }

    private interface ValueSealer {
        SealedValue seal(String place, ObjectNode clear, byte[] content) throws SealException;
    }

    private static void seal(JsonNode tree, String namespace, ValueSealer sealer) throws SealException {
        for (ObjectNode secret : secrets(tree)) {
            if (secret.at("/metadata/annotations") instanceof ObjectNode annotations) {
                annotations.remove(LAST_APPLIED);
            }
            boolean emptyData =
                    secret.path(DATA).isObject() && secret.path(DATA).isEmpty();
            for (String key : clearKeys(secret)) {
                ObjectNode clear = Json.mapper().createObjectNode().put("kind", "Secret");
                ObjectNode content = Json.mapper().createObjectNode();
                for (String section : List.of(DATA, STRING_DATA)) {
                    if (isClear(secret, section, key)) {
                        content.set(section, secret.path(section).path(key));
                        clear.putObject(section).set(key, secret.path(section).path(key));
                    }
                }
                if (emptyData) {
                    content.put(EMPTY_DATA, true);
                }
                String sealed = sealer.seal(place(namespace, secret, key), clear, padded(Json.bytes(content)))
                        .text();
                section(secret, DATA).put(key, sealed);
                remove(secret, STRING_DATA, key);
            }
        }
    }

    private static byte[] padded(byte[] json) {
        byte[] padded = Arrays.copyOf(json, (json.length / PADDING + 1) * PADDING);
        Arrays.fill(padded, json.length, padded.length, (byte) ' ');
        return padded;
    }

    /** Opens the sealed values. After a failure, some of them are open and the others are not. */
    public static void open(JsonNode tree, String namespace, Keyring keys) throws SealException {
        for (ObjectNode secret : secrets(tree)) {
            for (String key : sealedKeys(secret)) {
                open(secret, key, namespace, keys);
            }
        }
    }

    /** Opens one of the {@link #sealedKeys} of a Secret, for a caller that reports each value that does not open.
     *
     * @return the digest of what the value holds, whatever digest its writer has stated, with its JWE
     */
    public static Map.Entry<String, Envelope> open(ObjectNode secret, String key, String namespace, Keyring keys)
            throws SealException {
        Envelope envelope = Envelope.parse(
                SealedValue.of(secret.path(DATA).path(key)).orElseThrow().jwe());
        String place = place(namespace, secret, key);
        byte[] bytes = keys.open(place, envelope);
        JsonNode content = Json.tryRead(bytes, JsonNode.class)
                .filter(read -> read.hasNonNull(DATA) || read.hasNonNull(STRING_DATA))
                // a value inside another would be stored without a check of its place
                .filter(read -> !SealedValue.isSealed(read.path(DATA)))
                .orElseThrow(
                        () -> new SealException(SealException.Reason.Malformed, "does not hold the value of a Secret"));
        if (content.hasNonNull(STRING_DATA) && !secret.path(STRING_DATA).hasNonNull(key)) {
            section(secret, STRING_DATA).set(key, content.path(STRING_DATA));
        }
        if (content.hasNonNull(DATA)) {
            section(secret, DATA).set(key, content.path(DATA));
        } else if (content.path(EMPTY_DATA).asBoolean()) {
            section(secret, DATA).remove(key);
        } else {
            remove(secret, DATA, key);
        }
        return Map.entry(keys.digest(place, bytes), envelope);
    }

    /** Returns the Secrets at any depth of a tree, since a custom resource may have a Secret as a template. */
    public static List<ObjectNode> secrets(JsonNode tree) {
        List<ObjectNode> found = new ArrayList<>();
        collect(tree, found);
        return found;
    }

    private static void collect(JsonNode node, List<ObjectNode> found) {
        if (node instanceof ObjectNode object && object.path("kind").asText().equals("Secret")) {
            found.add(object);
        } else {
            node.forEach(child -> collect(child, found));
        }
    }

    public static List<String> sealedKeys(JsonNode secret) {
        return secret.path(DATA)
                .propertyStream()
                .filter(entry -> SealedValue.isSealed(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public static Set<String> clearKeys(JsonNode secret) {
        Set<String> keys = new LinkedHashSet<>();
        for (String section : List.of(DATA, STRING_DATA)) {
            secret.path(section)
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(key -> isClear(secret, section, key))
                    .forEach(keys::add);
        }
        return keys;
    }

    private static boolean isClear(JsonNode secret, String section, String key) {
        return secret.path(section).hasNonNull(key)
                && !(section.equals(DATA)
                        && SealedValue.isSealed(secret.path(DATA).path(key)));
    }

    public static boolean hasClearValues(JsonNode tree) {
        return secrets(tree).stream().anyMatch(secret -> !clearKeys(secret).isEmpty());
    }

    public static List<SealedValue> sealedValues(JsonNode tree) {
        return secrets(tree).stream()
                .flatMap(secret -> secret.path(DATA).valueStream())
                .flatMap(value -> SealedValue.of(value).stream())
                .toList();
    }

    /**
     * Returns a tree for comparing and hashing, in which each value that Intake has sealed is only its digest. The given tree
     * is not changed, and is itself returned if it has no sealed value.
     */
    public static JsonNode withoutCiphertext(JsonNode tree) {
        if (sealedValues(tree).isEmpty()) {
            return tree;
        }
        JsonNode copy = tree.deepCopy();
        for (ObjectNode secret : secrets(copy)) {
            for (String key : sealedKeys(secret)) {
                SealedValue.of(secret.path(DATA).path(key))
                        .ifPresent(value -> section(secret, DATA)
                                .put(key, value.withoutCiphertext().text()));
            }
        }
        return copy;
    }

    public static String place(String namespace, JsonNode secret, String key) {
        return SealedValue.place(namespace, secret.at("/metadata/name").asText(), key);
    }

    private static ObjectNode section(ObjectNode secret, String name) {
        return secret.path(name) instanceof ObjectNode existing ? existing : secret.putObject(name);
    }

    /** Removes a value, and its section if that was the last. */
    private static void remove(ObjectNode secret, String section, String key) {
        if (secret.path(section) instanceof ObjectNode values && values.remove(key) != null && values.isEmpty()) {
            secret.remove(section);
        }
    }
}
