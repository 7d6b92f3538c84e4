package io.qonnect.kb.score;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The scores of all clusters for one component.
 *
 * @param component name of the component
 * @param candidates feasible clusters, best first in the total order (tierRank and broken ascending, total descending, cluster
 *     name ascending); at most 32
 * @param feasible how many clusters are feasible, listed or not
 * @param reasons number of rejected clusters by {@link Rejection#code()}
 * @param rejections the rejected ones worth naming: each cluster it is on now, then the nearest; at most 8
 */
public record ComponentScores(
        String component,
        List<Candidate> candidates,
        int feasible,
        Map<String, Integer> reasons,
        List<Rejection> rejections) {
    public ComponentScores {
        candidates = List.copyOf(candidates);
        reasons = Collections.unmodifiableMap(new TreeMap<>(reasons));
        rejections = List.copyOf(rejections);
    }
}
