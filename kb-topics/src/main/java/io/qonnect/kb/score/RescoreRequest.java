package io.qonnect.kb.score;

import io.qonnect.kb.name.AppKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Record of the topic {@code rescore}: asks the scoring stage for the next candidate clusters, because no listed
 * candidate can take a component.
 *
 * @param application key of the application
 * @param generation the application version to score
 * @param full all clusters to leave out from now on, by component
 */
public record RescoreRequest(AppKey application, long generation, Map<String, List<String>> full) {
    public RescoreRequest {
        full = full == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(full));
    }
}
