package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimReadingSources;
import java.util.stream.Stream;

/**
 * Checks that outliers and outdated metric values do not make components move. Inspects the values that each
 * {@link ScoreSheet} used to rate the clusters.
 */
public final class FaultyReadingRules {
    private FaultyReadingRules() {}

    /** Checks that every water usage value in the scores lies in the true range, and so is not an injected outlier. */
    public static void published(ScoreSheet sheet) {
        sheet.components().stream()
                .flatMap(component -> component.candidates().stream())
                .forEach(candidate -> candidate.terms().stream()
                        .filter(term -> term.objective().equals(SimReadingSources.WATER))
                        .flatMap(term -> Stream.ofNullable(term.raw()))
                        .forEach(value -> InvariantViolation.unless(
                                value > 0.99 * SimReadingSources.LOWEST && value < 1.01 * SimReadingSources.HIGHEST,
                                Invariant.Steady,
                                "%s is scored by the outlier %f of %s",
                                sheet.application(),
                                value,
                                candidate.cluster())));
    }

    /**
     * Checks a move that is meant to save water. The target cluster's water usage must be up to date, and lower than
     * the last known value of the current cluster.
     */
    static void checkMove(String component, CandidateCluster to, CandidateCluster from) {
        if (!isScoredBy(SimReadingSources.WATER, to) || !isScoredBy(SimReadingSources.WATER, from)) {
            return;
        }
        ScoreTerm targetTerm = to.terms().get(0);
        Double offered = targetTerm.raw();
        Double present = from.terms().get(0).raw();
        InvariantViolation.unless(
                targetTerm.state() == FactState.Fresh && offered != null && present != null && offered < present,
                Invariant.Steady,
                "%s moves from %s with %s to %s with %s",
                component,
                from.cluster(),
                from.terms(),
                to.cluster(),
                to.terms());
    }

    /** Whether a metric counts in the score of a cluster, by itself or as a part of another objective. */
    static boolean isScoredBy(Objective metric, CandidateCluster candidate) {
        return candidate.terms().stream()
                .anyMatch(
                        term -> term.objective().equals(metric) || term.parts().containsKey(metric.name()));
    }
}
