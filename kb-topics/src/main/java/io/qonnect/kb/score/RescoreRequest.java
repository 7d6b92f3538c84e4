package io.qonnect.kb.score;

import io.qonnect.kb.name.AppKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Asks for an application's clusters to be ranked again without those that are full. A {@link ScoreSheet} lists only
 * the best clusters, so the leader writes this record to the topic {@code rescore} when none of them can take a
 * component.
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
