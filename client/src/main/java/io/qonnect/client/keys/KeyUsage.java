package io.qonnect.client.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SecretSealer;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the keys for which values are sealed. The header of a sealed value names its key, so no key is needed. */
public final class KeyUsage {
    private KeyUsage() {}

    /** Returns the ids of the keys that the sealed values of a document need. A malformed value needs none. */
    public static Set<String> of(JsonNode document) {
        Set<String> ids = new TreeSet<>();
        SecretSealer.sealedValues(document).forEach(value -> keyOf(value).ifPresent(ids::add));
        return ids;
    }

    private static Optional<String> keyOf(SealedValue value) {
        try {
            return Optional.of(Envelope.parse(value.jwe()).keyId());
        } catch (SealException malformed) {
            return Optional.empty();
        }
    }

    /** Returns, by the id of a key, the applications whose newest version needs that key. */
    public static Map<String, Set<AppKey>> byKey(Collection<Wish> wishes) {
        Map<String, Set<AppKey>> users = new TreeMap<>();
        for (Wish wish : wishes) {
            wish.wanted().stream()
                    .flatMap(spec -> spec.components().stream())
                    .flatMap(component -> component.manifests().stream())
                    .flatMap(manifest -> of(manifest).stream())
                    .forEach(id ->
                            users.computeIfAbsent(id, first -> new TreeSet<>()).add(wish.application()));
        }
        return users;
    }

    /** Returns keys as a part of a sentence, such as {@code the key 0123456789abcdef}. */
    public static String names(Collection<String> ids) {
        return (ids.size() == 1 ? "the key " : "the keys ")
                + ids.stream().map(DisplayFormatter::plain).collect(Collectors.joining(", "));
    }
}
