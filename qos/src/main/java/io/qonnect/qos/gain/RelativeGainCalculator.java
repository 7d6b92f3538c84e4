package io.qonnect.qos.gain;

import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.objective.AmountFormatter;
import io.qonnect.qos.objective.ObjectiveCalculators;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/**
 * Computes how much a move to another cluster improves raw values such as price and power. Scores cannot show this,
 * because two clusters with nearly equal values may score 1 and 0.
 *
 * <p>The gain is the weighted sum of the relative improvements of all objectives, in per cent. Each improvement is the
 * difference of the two values divided by the larger magnitude. For example, a price that falls from 10 to 8 with a
 * weight of 0.5 adds a gain of 10 %. The move back has the same gain with the opposite sign.
 *
 * <p>An objective that combines several metrics without a common unit, such as performance, uses the mean improvement
 * of those metrics. If a value is stale or unknown, the difference of the normalised scores is used.
 */
public final class RelativeGainCalculator {

    private RelativeGainCalculator() {}

    /**
     * Returns the gain of a move in per cent, -100 to 100; negative when the current cluster is better. Objectives that
     * only one of the two candidates has are ignored.
     *
     * @param offer the cluster to which the component would move
     * @param present the cluster in which the component runs now
     */
    public static double percent(CandidateCluster offer, CandidateCluster present) {
        double sum = 0;
        for (ScoreTerm ownTerm : offer.terms()) {
            for (ScoreTerm current : present.terms()) {
                if (ownTerm.objective().equals(current.objective())) {
                    sum += ownTerm.weight() * advantage(ownTerm, current);
                }
            }
        }
        return 100 * sum;
    }

    /** Formats the gain of an offer, with its time if the present values do not give it. */
    public static String text(MoveProposals.Offer offer) {
        return text(offer.percent())
                + (offer.from() == null
                        ? ""
                        : " from "
                                + LocalTime.ofInstant(offer.from(), ZoneOffset.UTC)
                                        .truncatedTo(ChronoUnit.MINUTES) + " UTC");
    }

    /** Formats a gain, such as {@code a gain of 6.4 %}, or {@code no gain} when it is not positive. */
    public static String text(double percent) {
        if (percent <= 0) {
            return "no gain";
        }
        return "a gain of " + AmountFormatter.difference(percent);
    }

    /**
     * Returns how much better one cluster is than another for one objective, from -1 to 1. For example, a price of 8
     * has an advantage of 0.2 over a price of 10.
     *
     * @param ownTerm the value and score of the cluster to which the component would move
     * @param current the value and score of the cluster in which the component runs now
     */
    public static double advantage(ScoreTerm ownTerm, ScoreTerm current) {
        Double a = ownTerm.raw();
        Double b = current.raw();
        if (a == null || b == null || ownTerm.state() != FactState.Fresh || current.state() != FactState.Fresh) {
            return ownTerm.normalized() - current.normalized();
        }
        double lead = ownTerm.unit().isEmpty() && !ownTerm.objective().isMetric()
                ? meanRelativeDifference(ownTerm.parts(), current.parts())
                : share(a, b, Math.min(ownTerm.negligible(), current.negligible()));
        // A custom metric has no known direction here, so its advantage takes the sign of the difference between the
        // normalised scores, where higher is always better.
        return ObjectiveCalculators.higherIsBetter(ownTerm.objective())
                .map(higher -> higher ? lead : -lead)
                .orElseGet(() -> Math.abs(lead) * Math.signum(ownTerm.normalized() - current.normalized()));
    }

    private static double meanRelativeDifference(Map<String, Double> offerValues, Map<String, Double> current) {
        return offerValues.entrySet().stream()
                .mapToDouble(part -> share(part.getValue(), current.getOrDefault(part.getKey(), part.getValue()), 0))
                .average()
                .orElse(0);
    }

    /**
     * Returns the difference relative to the larger magnitude, -1 to 1; positive when the first value is greater.
     *
     * @param negligible lower bound for the divisor
     */
    public static double share(double a, double b, double negligible) {
        double size = Math.max(negligible, Math.max(Math.abs(a), Math.abs(b)));
        return a == b ? 0 : Math.max(-1, Math.min(1, (a - b) / size));
    }
}
