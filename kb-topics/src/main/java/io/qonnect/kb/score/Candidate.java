package io.qonnect.kb.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;

/**
 * A feasible cluster for a component.
 *
 * @param cluster name of the cluster
 * @param total 0 (worst) to 1 (best)
 * @param tierRank position of the cluster's tier in the component's ordered tiers, from 0; 0 if any tier is allowed
 * @param terms the score's terms, given only for the best and the current clusters and the runners-up, to limit the
 *     record's size
 * @param broken number of Preferred limits that the cluster violates
 */
public record Candidate(
        String cluster,
        double total,
        int tierRank,
        List<ScoreTerm> terms,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int broken) {
    /**
     * Orders candidates by the criteria that take precedence over scores: lower tier rank first, then fewer broken
     * limits.
     */
    public static final Comparator<Candidate> RANK =
            Comparator.comparingInt(Candidate::tierRank).thenComparingInt(Candidate::broken);

    public Candidate {
        terms = terms == null ? List.of() : List.copyOf(terms);
    }

    /** Creates a candidate that breaks no limit. */
    public Candidate(String cluster, double total, int tierRank, List<ScoreTerm> terms) {
        this(cluster, total, tierRank, terms, 0);
    }

    /** Returns a copy with another breakdown of the score by objective. */
    public Candidate with(List<ScoreTerm> others) {
        return new Candidate(cluster, total, tierRank, others, broken);
    }
}
