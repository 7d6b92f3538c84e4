package io.qonnect.kb.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;

/**
 * A cluster that meets all requirements of a component, with its score.
 *
 * @param cluster name of the cluster
 * @param total 0 (worst) to 1 (best)
 * @param tierRank position of the cluster's tier in the component's ordered tiers, from 0; 0 if any tier is allowed.
 *     After a move by hand, the chosen cluster has 0 and all others have one more
 * @param terms the score's breakdown by objective, such as cost. To limit the record's size, it is given only for the
 *     best cluster, the runners-up and the component's current clusters
 * @param broken number of Preferred limits that the cluster violates
 */
public record CandidateCluster(
        String cluster,
        double total,
        int tierRank,
        List<ScoreTerm> terms,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int broken) {
    /**
     * Orders clusters by what matters more than their scores. Clusters in the tier (cloud, fog, edge) that the
     * component prefers come first. Within a tier, those that violate fewer Preferred limits come first.
     */
    public static final Comparator<CandidateCluster> RANK =
            Comparator.comparingInt(CandidateCluster::tierRank).thenComparingInt(CandidateCluster::broken);

    public CandidateCluster {
        terms = terms == null ? List.of() : List.copyOf(terms);
    }

    /** Returns a copy with another breakdown of the score by objective. */
    public CandidateCluster with(List<ScoreTerm> others) {
        return new CandidateCluster(cluster, total, tierRank, others, broken);
    }
}
