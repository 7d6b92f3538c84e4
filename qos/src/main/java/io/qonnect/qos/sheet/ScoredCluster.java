package io.qonnect.qos.sheet;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.kb.score.ValueNotes;
import io.qonnect.qos.objective.ObjectiveCalculator;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.sheet.FeasibilityResult.FeasibleCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A feasible cluster with its score.
 *
 * @param cluster name of the cluster
 * @param tierRank position of the cluster's tier in the component's order
 * @param broken number of Preferred limits that the cluster violates
 * @param total total score over all objectives, 0 to 1, rounded to six decimals
 * @param byValues the total by the Proportional method, which breaks ties
 * @param parts one per weighted objective
 */
record ScoredCluster(
        String cluster, int tierRank, int broken, double total, double byValues, List<ObjectiveScore> parts) {
    /**
     * Orders clusters best first. The criteria are, in turn: the more preferred tier, fewer violated Preferred
     * constraints, the higher total score, the higher tie-break score {@code byValues}, and the cluster name.
     */
    static final Comparator<ScoredCluster> ORDER = Comparator.comparingInt(ScoredCluster::tierRank)
            .thenComparingInt(ScoredCluster::broken)
            .thenComparing(Comparator.comparingDouble(ScoredCluster::total).reversed())
            .thenComparing(Comparator.comparingDouble(ScoredCluster::byValues).reversed())
            .thenComparing(ScoredCluster::cluster);

    private static final double STEP = 1e6;

    /** Contribution of one objective to the total. */
    record ObjectiveScore(
            Objective objective, ObjectiveCalculator model, double weight, double normalized, RawObjectiveValue raw) {
        ScoreTerm term() {
            return new ScoreTerm(
                    objective,
                    raw.value(),
                    raw.unit(),
                    round(normalized),
                    weight,
                    round(weight * normalized),
                    raw.state(),
                    raw.source(),
                    raw.observedAt(),
                    raw.parts(),
                    Math.abs(raw.comparable()) < raw.negligible() ? raw.negligible() : 0,
                    raw.notes().equals(ValueNotes.NONE) ? null : raw.notes());
        }
    }

    static ScoredCluster of(FeasibleCluster competitor, List<ObjectiveScore> parts, double total, double byValues) {
        return new ScoredCluster(
                competitor.profile().cluster(),
                competitor.tierRank(),
                competitor.broken(),
                round(total),
                round(byValues),
                parts);
    }

    CandidateCluster candidate(boolean withTerms) {
        List<ScoreTerm> terms = new ArrayList<>();
        if (withTerms) {
            parts.forEach(part -> terms.add(part.term()));
        }
        return new CandidateCluster(cluster, total, tierRank, terms, broken);
    }

    /** Rounds to six decimals, which is enough to distinguish scores and keeps records short. */
    private static double round(double value) {
        return Math.rint(value * STEP) / STEP;
    }
}
