package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The application versions that users have published, with the objects that each of them lists. */
public final class WishHistory {
    /**
     * The component that lists an object, by application, generation and object. The generation of a deletion lists no
     * objects.
     */
    private final Map<AppKey, NavigableMap<Long, Map<String, String>>> listers = new HashMap<>();

    void add(Wish wish) {
        Map<String, String> listed = new TreeMap<>();
        wish.wanted()
                .ifPresent(spec -> spec.components()
                        .forEach(component ->
                                ObjectIds.listedBy(component).forEach(id -> listed.put(id, component.name()))));
        of(wish.application()).put(wish.generation(), listed);
    }

    private NavigableMap<Long, Map<String, String>> of(AppKey app) {
        return listers.computeIfAbsent(app, none -> new TreeMap<>());
    }

    /** Returns the component that lists an object in a generation; null = none does. */
    public @Nullable String lister(AppKey app, String id, long generation) {
        return of(app).getOrDefault(generation, Map.of()).get(id);
    }

    /** Whether every version in a range of generations lists an object. */
    public boolean listsThroughout(AppKey app, String id, long from, long to) {
        return of(app).subMap(Math.min(from, to), true, Math.max(from, to), true).values().stream()
                .allMatch(listed -> listed.containsKey(id));
    }

    /**
     * Returns the names of the Services that a copy's component lists in the copy's generation. The pods behind those
     * Services belong to the same copy.
     */
    public List<String> services(AppKey app, Copy copy) {
        return of(app).getOrDefault(copy.generation(), Map.of()).entrySet().stream()
                .filter(listed -> listed.getValue().equals(copy.component())
                        && listed.getKey().startsWith("Service/"))
                .map(listed -> ObjectIds.name(listed.getKey()))
                .toList();
    }
}
