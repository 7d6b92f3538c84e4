package io.qonnect.streams.intake;

import io.qonnect.admission.change.NamespaceState;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The last accepted version of every application, deletions included. */
final class AcceptedWishes {
    private final Map<AppKey, AcceptedWish> wishes = new HashMap<>();
    private final Map<String, NamespaceState> namespaces = new HashMap<>();
    private long newest = -1;

    /** Takes a wish from the state store, and returns the key of a stored wish that is superseded. */
    Optional<String> restore(String kept, Wish wish) {
        Optional<AcceptedWish> other = get(wish.application());
        if (other.isPresent() && other.get().generation() > wish.generation()) {
            return Optional.of(kept);
        }
        put(wish, kept);
        return other.map(AcceptedWish::kept);
    }

    /** Makes a wish the current one, which has the key {@code kept} in the state store. */
    void put(Wish wish, String kept) {
        AppKey key = wish.application();
        AcceptedWish current = AcceptedWish.of(wish, kept);
        wishes.put(key, current);
        namespaces.computeIfAbsent(key.namespace(), any -> new NamespaceState()).put(current.version());
        newest = Math.max(newest, wish.generation());
    }

    Optional<AcceptedWish> get(AppKey application) {
        return Optional.ofNullable(wishes.get(application));
    }

    /** Returns the generation of an application; -1 = it has none. */
    long generation(AppKey application) {
        return get(application).map(AcceptedWish::generation).orElse(-1L);
    }

    Collection<AcceptedWish> all() {
        return Collections.unmodifiableCollection(wishes.values());
    }

    NamespaceState namespace(String name) {
        return namespaces.getOrDefault(name, new NamespaceState());
    }

    /** Returns the highest generation; -1 = there is none. */
    long newest() {
        return newest;
    }
}
