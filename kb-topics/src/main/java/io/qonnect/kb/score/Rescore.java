package io.qonnect.kb.score;

import io.qonnect.kb.name.AppKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Value of {@code rescore}: no listed candidate can take a component; list the next ones.
 *
 * @param application its key
 * @param generation the wish meant
 * @param full all clusters to leave out from now on, by component
 */
public record Rescore(AppKey application, long generation, Map<String, List<String>> full) {
    public Rescore {
        full = full == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(full));
    }
}
