package io.qonnect.qos.explain;

import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.gain.RelativeGainCalculator;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Says what decides between a chosen cluster and one other candidate. "It" in the sentences is the chosen cluster. */
final class CandidateComparisonFormatter {
    private CandidateComparisonFormatter() {}

    /** Returns the rest of a sentence, with its full stop. */
    static String decidingReason(CandidateCluster chosen, CandidateCluster other) {
        String name = other.cluster();
        if (chosen.tierRank() != other.tierRank()) {
            return chosen.tierRank() < other.tierRank()
                    ? "its tier is preferred to that of " + name + "."
                    : "it was chosen although the tier of " + name + " is preferred.";
        }
        if (chosen.broken() != other.broken()) {
            return (chosen.broken() < other.broken() ? "it breaks " : "it was chosen although it breaks ")
                    + limits(chosen.broken()) + ", and " + name + " breaks "
                    + (other.broken() == 0 ? "none" : other.broken()) + ".";
        }
        if (chosen.total() < other.total()) {
            double gain = RelativeGainCalculator.percent(other, chosen);
            if (gain < 0) {
                return "its values are better than those of " + name + ", for " + RelativeGainCalculator.text(-gain)
                        + ", although its score is lower.";
            }
            return "it was chosen although " + name + " scores higher"
                    + (hasValues(chosen, other) ? ", which would bring " + RelativeGainCalculator.text(gain) : "")
                    + ".";
        }
        if (chosen.total() == other.total()) {
            return tie(chosen, other);
        }
        return decidingObjective(chosen, other).orElse("it scores higher than " + name + ".");
    }

    private static boolean hasValues(CandidateCluster chosen, CandidateCluster other) {
        return !chosen.terms().isEmpty() && !other.terms().isEmpty();
    }

    private static String tie(CandidateCluster chosen, CandidateCluster other) {
        double gain = RelativeGainCalculator.percent(chosen, other);
        String same = "it scores the same as " + other.cluster();
        if (gain > 0) {
            return same + ", and its values are better, for " + RelativeGainCalculator.text(gain) + ".";
        }
        boolean first = chosen.cluster().compareTo(other.cluster()) < 0;
        return same + (first ? ", and comes first by name." : ".");
    }

    private static Optional<String> decidingObjective(CandidateCluster chosen, CandidateCluster other) {
        return chosen.terms().stream()
                .flatMap(own -> other.terms().stream()
                        .filter(term -> term.objective().equals(own.objective()))
                        .map(term -> new Terms(own, term)))
                .max(Comparator.comparingDouble(Terms::lead))
                .map(terms -> terms.own().objective() + " decides" + weight(terms.own()) + ": "
                        + ValueComparisonFormatter.text(terms.own(), terms.other(), other.cluster()) + ".");
    }

    /** Returns the weight of an objective, unless it is the only one. */
    private static String weight(ScoreTerm term) {
        long percent = Math.round(100 * term.weight());
        return percent == 100 ? "" : " (weight " + (percent == 0 ? "below 1" : percent) + " %)";
    }

    /** Whether {@link #decidingReason} states how many Preferred limits the two candidates break. */
    static boolean limitsDecide(CandidateCluster chosen, CandidateCluster other) {
        return chosen.tierRank() == other.tierRank() && chosen.broken() != other.broken();
    }

    static String limits(int broken) {
        return broken == 0 ? "no preferred limit" : broken + (broken == 1 ? " preferred limit" : " preferred limits");
    }

    /** Returns a sentence on where the best other candidate stands. */
    static String nextBest(CandidateCluster chosen, CandidateCluster other) {
        int rank = CandidateCluster.RANK.compare(chosen, other);
        if (rank != 0) {
            String how = chosen.tierRank() == other.tierRank()
                    ? "which breaks " + (rank < 0 ? "more" : "fewer") + " preferred limits"
                    : "in a " + (rank < 0 ? "less" : "more") + " preferred tier";
            return (rank < 0 ? "Next best: " : "Better: ") + other.cluster() + ", " + how + ".";
        }
        String head = (other.total() > chosen.total() ? "Better: " : "Next best: ") + other.cluster();
        if (score(other).equals(score(chosen))) {
            return head
                    + (other.total() == chosen.total() ? ", with the same score." : ", with nearly the same score.");
        }
        return head + ", with a score of " + score(other) + " against " + score(chosen) + ".";
    }

    private static String score(CandidateCluster candidate) {
        return String.format(Locale.ROOT, "%.2f", candidate.total());
    }

    /** The terms of the two candidates for one objective. */
    private record Terms(ScoreTerm own, ScoreTerm other) {
        double lead() {
            return own.contribution() - other.contribution();
        }
    }
}
