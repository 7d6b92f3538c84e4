package io.qonnect.qos.explain;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.gain.RelativeGainCalculator;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains a placement in sentences made from the component's scores, the most important one first. */
public final class PlacementExplainer {
    private static final double SMALL = 0.01;

    /**
     * Minimum gain, in per cent, at which {@link #remarks} points out a cluster that has much better values than the
     * chosen cluster but no higher score.
     */
    private static final double LARGE_GAIN = 20;

    private PlacementExplainer() {}

    /** Explains why a cluster was chosen, assuming that every candidate was available. */
    public static List<String> of(ComponentScores scores, String chosen) {
        return of(scores, chosen, candidate -> true);
    }

    /**
     * Explains why a cluster was chosen. The sentences give the deciding objective with both values, the next best
     * candidate and how far it is behind, and the number of rejected clusters.
     *
     * @param chosen name of the chosen cluster; if that cluster is not a listed candidate, the first sentence says so
     * @param open whether a given candidate was available. Unavailable candidates are not compared; the score sheet
     *     does not show which clusters have since become lost or full
     */
    public static List<String> of(ComponentScores scores, String chosen, Predicate<String> open) {
        List<String> sentences = new ArrayList<>();
        String head = scores.component() + " -> " + chosen + ": ";
        CandidateCluster winner = candidate(scores, chosen);
        if (winner == null) {
            sentences.add(head + rejection(scores, chosen));
        } else {
            Optional<CandidateCluster> alternative = scores.candidates().stream()
                    .filter(c -> !c.cluster().equals(chosen) && open.test(c.cluster()))
                    .findFirst();
            sentences.add(head
                    + alternative
                            .map(r -> decidingReason(winner, r))
                            .orElse("the only feasible cluster, so nothing is compared."));
            alternative.ifPresent(r -> sentences.add(nearest(winner, r)));
            if (winner.broken() > 0
                    && alternative.filter(r -> limitsDecide(winner, r)).isEmpty()) {
                sentences.add("It breaks " + limits(winner.broken()) + ".");
            }
        }
        rejected(scores).ifPresent(sentences::add);
        return sentences;
    }

    /**
     * Returns sentences that tell the user what the total scores do not show. They say why the component does not move
     * to a cluster that scores better, and which cluster has much better values without scoring higher. They also say which values are estimates, and why others are unknown or were not compared.
     */
    public static List<String> remarks(ComponentScores scores, String chosen, RankingAlgorithm algorithm) {
        List<String> sentences = new ArrayList<>();
        Optional.ofNullable(scores.offers()).map(MoveProposals::heldBack).ifPresent(sentences::add);
        CandidateCluster present = candidate(scores, chosen);
        if (present != null && algorithm != RankingAlgorithm.Proportional) {
            scores.candidates().stream()
                    .filter(c -> CandidateCluster.RANK.compare(c, present) == 0 && c.total() <= present.total())
                    .max(Comparator.comparingDouble(c -> RelativeGainCalculator.percent(c, present)))
                    .filter(c -> RelativeGainCalculator.percent(c, present) >= LARGE_GAIN)
                    .ifPresent(c -> sentences.add(
                            "Ranks hide a large difference: " + c.cluster() + " scores no better by " + algorithm
                                    + ", but its values are better, for "
                                    + RelativeGainCalculator.text(RelativeGainCalculator.percent(c, present))
                                    + ". The algorithm Proportional compares by how much."));
        }
        sentences.addAll(ValueOriginExplainer.of(scores.candidates()));
        return sentences;
    }

    /** Explains why a component fits nowhere: the rejections counted by reason, then the clusters that came closest. */
    public static List<String> pending(ComponentScores scores) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                scores.component() + " fits nowhere now: " + rejected(scores).orElse("no cluster is known."));
        scores.rejections().stream().limit(3).forEach(r -> sentences.add(r.text()));
        return sentences;
    }

    private static @Nullable CandidateCluster candidate(ComponentScores scores, String cluster) {
        return scores.candidates().stream()
                .filter(c -> c.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
    }

    private static String rejection(ComponentScores scores, String cluster) {
        return scores.rejections().stream()
                .filter(r -> r.cluster().equals(cluster))
                .findFirst()
                .map(r -> "it is no candidate now (" + r.code() + "): " + r.text())
                .orElse("it is not among the listed candidates now.");
    }

    private static String decidingReason(CandidateCluster winner, CandidateCluster alternative) {
        if (winner.tierRank() != alternative.tierRank()) {
            return winner.tierRank() < alternative.tierRank()
                    ? "its tier is wished for before that of " + alternative.cluster() + "."
                    : "although the tier of " + alternative.cluster() + " is wished for first.";
        }
        if (winner.broken() != alternative.broken()) {
            return (winner.broken() < alternative.broken() ? "it breaks " : "although it breaks ")
                    + limits(winner.broken()) + ", and " + alternative.cluster() + " " + limits(alternative.broken())
                    + ".";
        }
        if (winner.total() < alternative.total()) {
            return "although " + alternative.cluster() + " scores better, for "
                    + RelativeGainCalculator.text(RelativeGainCalculator.percent(alternative, winner)) + ".";
        }
        if (winner.total() == alternative.total()) {
            double gain = RelativeGainCalculator.percent(winner, alternative);
            if (gain > 0) {
                return "equal in total to " + alternative.cluster() + "; its values are better, for "
                        + RelativeGainCalculator.text(gain) + ".";
            }
            boolean first = winner.cluster().compareTo(alternative.cluster()) < 0;
            return "equal in total to " + alternative.cluster() + (first ? "; the name decides." : ", so it stays.");
        }
        return Comparison.all(winner, alternative).stream()
                .max(Comparator.comparingDouble(Comparison::gain))
                .map(c -> c.sentence(alternative.cluster()))
                .orElseGet(() -> String.format(
                        Locale.ROOT,
                        "total %.2f against %.2f of %s.",
                        winner.total(),
                        alternative.total(),
                        alternative.cluster()));
    }

    /**
     * Whether the candidates are in equally preferred tiers but violate a different number of Preferred constraints. If
     * so, {@link #decidingReason} already states that number, and the explanation must not repeat it.
     */
    private static boolean limitsDecide(CandidateCluster winner, CandidateCluster alternative) {
        return winner.tierRank() == alternative.tierRank() && winner.broken() != alternative.broken();
    }

    private static String limits(int broken) {
        return broken == 0 ? "none of the preferred limits" : broken + " of the preferred limits";
    }

    private static String nearest(CandidateCluster winner, CandidateCluster alternative) {
        if (CandidateCluster.RANK.compare(winner, alternative) != 0) {
            return "Nearest: " + alternative.cluster() + ", "
                    + (winner.tierRank() == alternative.tierRank() ? "with other limits broken" : "in another tier")
                    + " (total "
                    + String.format(Locale.ROOT, "%.2f", alternative.total()) + ").";
        }
        double gap = winner.total() - alternative.total();
        if (gap == 0) {
            return "Nearest: " + alternative.cluster() + ", with the same total.";
        }
        String size = score(Math.abs(gap));
        return gap > 0
                ? "Nearest: " + alternative.cluster() + ", " + size + " behind."
                : "Better: " + alternative.cluster() + ", " + size + " ahead.";
    }

    private static String score(double value) {
        return value == 0 || value >= SMALL ? String.format(Locale.ROOT, "%.2f", value) : AmountFormatter.number(value);
    }

    private static Optional<String> rejected(ComponentScores scores) {
        int rejected =
                scores.reasons().values().stream().mapToInt(Integer::intValue).sum();
        if (rejected == 0) {
            return Optional.empty();
        }
        String counts = scores.reasons().entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(e -> e.getValue() + " " + e.getKey())
                .collect(Collectors.joining(", "));
        return Optional.of(rejected + " of " + (rejected + scores.feasible()) + " clusters rejected: " + counts + ".");
    }

    /** The values and scores of two candidate clusters for the same objective. */
    private record Comparison(ScoreTerm mine, ScoreTerm other) {
        static List<Comparison> all(CandidateCluster winner, CandidateCluster alternative) {
            List<Comparison> all = new ArrayList<>();
            for (ScoreTerm ownTerm : winner.terms()) {
                alternative.terms().stream()
                        .filter(t -> t.objective().equals(ownTerm.objective()))
                        .findFirst()
                        .ifPresent(t -> all.add(new Comparison(ownTerm, t)));
            }
            return all;
        }

        double gain() {
            return mine.contribution() - other.contribution();
        }

        String sentence(String alternative) {
            return mine.objective() + String.format(Locale.ROOT, " decides (weight %.2f): ", mine.weight())
                    + ValueComparisonFormatter.text(mine, other, alternative) + ".";
        }
    }
}
