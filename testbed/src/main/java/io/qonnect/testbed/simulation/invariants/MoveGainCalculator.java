package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreTerm;
import java.util.List;

/**
 * Computes the gain of a move independently of the code that decides on moves. Each application of the simulation has
 * exactly one objective.
 */
public final class MoveGainCalculator {
    private MoveGainCalculator() {}

    /**
     * Returns by how many percent a move improves the application's objective, relative to the greater value. For
     * example, a move from 100 W to 80 W gains 20 %. For an objective that combines several metrics and has no unit,
     * returns the mean of their gains. Returns NaN if the clusters cannot be compared, for example because a value is
     * outdated.
     */
    public static double of(CandidateCluster to, CandidateCluster from) {
        if (to.terms().size() != 1 || from.terms().size() != 1) {
            return Double.NaN;
        }
        ScoreTerm targetTerm = to.terms().get(0);
        ScoreTerm sourceTerm = from.terms().get(0);
        if (targetTerm.state() != FactState.Fresh || sourceTerm.state() != FactState.Fresh) {
            return Double.NaN;
        }
        List<Double> a = values(targetTerm);
        List<Double> b = values(sourceTerm);
        double more = 0;
        for (int i = 0; i < a.size(); i++) {
            double greater = Math.max(a.get(i), b.get(i));
            more += greater == 0 ? 0 : 100 * (a.get(i) - b.get(i)) / greater / a.size();
        }
        return targetTerm.objective().equals(Objective.performance) ? more : -more;
    }

    private static List<Double> values(ScoreTerm term) {
        Double raw = term.raw();
        return (term.parts().isEmpty() || !term.unit().isEmpty()) && raw != null
                ? List.of(raw)
                : List.copyOf(term.parts().values());
    }
}
