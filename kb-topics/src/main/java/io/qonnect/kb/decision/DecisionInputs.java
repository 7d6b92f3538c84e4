package io.qonnect.kb.decision;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The inputs that a decision was based on.
 *
 * @param generation the version of the application
 * @param profileOffset the offset in {@code cluster-profiles} that the cluster scores reflect; -1 = no scores were
 *     needed
 * @param sequences report sequence by cluster, for the clusters whose reports mattered
 */
public record DecisionInputs(long generation, long profileOffset, Map<String, Long> sequences) {
    public DecisionInputs {
        sequences = sequences == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(sequences));
    }
}
