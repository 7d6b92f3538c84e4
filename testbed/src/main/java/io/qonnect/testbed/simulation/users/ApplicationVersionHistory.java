package io.qonnect.testbed.simulation.users;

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
public final class ApplicationVersionHistory {
    /**
     * For each application and version, maps each object id to the component whose manifests contain the object. The
     * map is empty for a version that deletes the application.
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

    /**
     * Returns the component whose manifests contain an object in the given application version; null = none.
     *
     * @param id kind and name of the object, such as {@code Service/ratings}
     */
    public @Nullable String lister(AppKey app, String id, long generation) {
        return of(app).getOrDefault(generation, Map.of()).get(id);
    }

    /** Whether every version in a range of generations lists an object. */
    public boolean listsThroughout(AppKey app, String id, long from, long to) {
        return of(app).subMap(Math.min(from, to), true, Math.max(from, to), true).values().stream()
                .allMatch(listed -> listed.containsKey(id));
    }

    /** Returns the names of a component's Services, in the application version that the given {@link Copy} runs. */
    public List<String> services(AppKey app, Copy copy) {
        return of(app).getOrDefault(copy.generation(), Map.of()).entrySet().stream()
                .filter(listed -> listed.getValue().equals(copy.component())
                        && listed.getKey().startsWith("Service/"))
                .map(listed -> ObjectIds.name(listed.getKey()))
                .toList();
    }
}
