package io.qonnect.admission.change;

import io.qonnect.kb.application.Wish;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The current versions of the applications in one namespace, and the application that has each object. Not thread safe.
 */
public final class NamespaceState {
    private final Map<String, CurrentVersion> versions = new TreeMap<>();
    private final Map<String, String> holders = new HashMap<>();

    /** Creates the state from the newest wishes of one namespace, deletions included. */
    public static NamespaceState of(Stream<Wish> wishes) {
        NamespaceState state = new NamespaceState();
        wishes.map(CurrentVersion::of).forEach(state::put);
        return state;
    }

    /** Makes a version the current one of its application. */
    public void put(CurrentVersion version) {
        String name = version.key().name();
        CurrentVersion before = versions.put(name, version);
        if (before != null) {
            before.objects().forEach(object -> holders.remove(object, name));
        }
        // the newer version wins, because a restored older one may list objects that now belong to another application
        version.objects()
                .forEach(object -> holders.merge(
                        object,
                        name,
                        (holder, same) ->
                                version(holder).orElseThrow().generation() > version.generation() ? holder : name));
    }

    public Optional<CurrentVersion> version(String application) {
        return Optional.ofNullable(versions.get(application));
    }

    public Collection<CurrentVersion> versions() {
        return Collections.unmodifiableCollection(versions.values());
    }

    /**
     * Returns the application that lists an object. The claims of a template count as listed by their StatefulSet's
     * application.
     */
    public Optional<CurrentVersion> holder(String object) {
        if (!object.endsWith("*")) {
            return Optional.ofNullable(holders.get(object)).flatMap(this::version);
        }
        // such claims are not indexed, and are asked for only after they have changed hands
        return versions.values().stream()
                .filter(version ->
                        !version.deleted() && version.transfers().from().containsKey(object))
                .findFirst();
    }
}
