package io.qonnect.qos.explain;

import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.Candidate;
import io.qonnect.kb.score.Term;
import io.qonnect.qos.objective.Amounts;
import io.qonnect.qos.objective.Objectives;
import java.util.Locale;
import java.util.Map;

/**
 * Computes how much a move to another cluster improves the compared values. Scores only rank clusters: of two
 * candidates one may score 1 and the other 0 even when their values are nearly equal.
 *
 * <pre>
 * gain    = 100 x sum over the objectives of weight x lead
 * lead    = by how much the offer is better, as a share of the greater of the two sizes; -1 to 1
 *           of a composite without a unit: the mean over its parts
 *           where a value cannot be counted on: the difference of the normalised ones
 * </pre>
 *
 * The gain of a move equals the loss of the move back.
 */
public final class Gain {
    private static final double SMALL = 1;

    private Gain() {}

    /**
     * Returns the gain in per cent, -100 to 100; negative when the present cluster is better. Terms that only one of
     * the two has are ignored.
     */
    public static double percent(Candidate offer, Candidate present) {
        double sum = 0;
        for (Term mine : offer.terms()) {
            for (Term theirs : present.terms()) {
                if (mine.objective().equals(theirs.objective())) {
                    sum += mine.weight() * lead(mine, theirs);
                }
            }
        }
        return 100 * sum;
    }

    /** Formats a gain, such as {@code a gain of 6.4 %}, or {@code no gain} when it is not positive. */
    public static String text(double percent) {
        if (percent <= 0) {
            return "no gain";
        }
        String number = percent < SMALL ? Amounts.number(percent) : String.format(Locale.ROOT, "%.1f", percent);
        return "a gain of " + number + " %";
    }

    /** Returns by how much the first term is better, -1 to 1. */
    public static double lead(Term mine, Term theirs) {
        Double a = mine.raw();
        Double b = theirs.raw();
        if (a == null || b == null || mine.state() != FactState.Fresh || theirs.state() != FactState.Fresh) {
            return mine.normalized() - theirs.normalized();
        }
        double lead = mine.unit().isEmpty() && !mine.objective().isMetric()
                ? meanShare(mine.parts(), theirs.parts())
                : share(a, b, Math.min(mine.negligible(), theirs.negligible()));
        // the scores tell which way is better for a metric of one's own
        return Objectives.higherIsBetter(mine.objective())
                .map(higher -> higher ? lead : -lead)
                .orElseGet(() -> Math.abs(lead) * Math.signum(mine.normalized() - theirs.normalized()));
    }

    private static double meanShare(Map<String, Double> mine, Map<String, Double> theirs) {
        return mine.entrySet().stream()
                .mapToDouble(part -> share(part.getValue(), theirs.getOrDefault(part.getKey(), part.getValue()), 0))
                .average()
                .orElse(0);
    }

    /**
     * Returns the difference as a share of the greater size, -1 to 1; positive when the first value is greater.
     *
     * @param negligible the least size
     */
    public static double share(double a, double b, double negligible) {
        double size = Math.max(negligible, Math.max(Math.abs(a), Math.abs(b)));
        return a == b ? 0 : Math.max(-1, Math.min(1, (a - b) / size));
    }
}
