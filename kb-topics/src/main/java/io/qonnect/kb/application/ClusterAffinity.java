package io.qonnect.kb.application;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Restricts the clusters of a component by name and label.
 *
 * @param clusterNames only these; empty = any
 * @param matchLabels a cluster must carry all of these labels; empty = any
 * @param exclude never these
 */
public record ClusterAffinity(List<String> clusterNames, Map<String, String> matchLabels, List<String> exclude) {
    public static final ClusterAffinity ANY = new ClusterAffinity(List.of(), Map.of(), List.of());

    public ClusterAffinity {
        clusterNames = clusterNames == null ? List.of() : List.copyOf(clusterNames);
        matchLabels = matchLabels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(matchLabels));
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
    }
}
