package io.qonnect.qos.explain;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.text.Phrases;
import io.qonnect.qos.gain.RelativeGainCalculator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Explains a placement in sentences made from the component's scores, the most important one first. The first sentence
 * begins with a {@link #head}, and is all that events and lists of moves show.
 */
public final class PlacementExplainer {
    /**
     * Minimum gain, in per cent, at which {@link #remarks} points out a cluster that has much better values than the
     * chosen cluster but no higher score.
     */
    private static final double LARGE_GAIN = 20;

    /** Per cent points by which the gain of an offer may exceed that of the present values and still be the same gain. */
    private static final double ROUNDING = 1;

    private PlacementExplainer() {}

    /** Returns the start of the first sentence, such as {@code "web -> edge-1: "}. Decisions store it in this form. */
    public static String head(String component, String cluster) {
        return component + " -> " + cluster + ": ";
    }

    /** Returns a sentence without its {@link #head}, for output that shows both names already. */
    public static String withoutHead(String sentence, String component, String cluster) {
        String head = head(component, cluster);
        return sentence.startsWith(head) ? sentence.substring(head.length()) : sentence;
    }

    /** Returns the most important reason for a choice, without its {@link #head}; empty = it has none. */
    public static Optional<String> firstReason(ClusterChoice choice) {
        return choice.why().stream().findFirst().map(first -> withoutHead(first, choice.component(), choice.cluster()));
    }

    /** Explains why a cluster was chosen, assuming that every candidate was available. */
    public static List<String> of(ComponentScores scores, String chosen) {
        return of(scores, chosen, candidate -> true);
    }

    /**
     * Explains a first placement, or why a component stays, against the best other candidate.
     *
     * @param chosen name of the chosen cluster; if that cluster is not a listed candidate, the first sentence says so
     * @param open whether a given candidate was available. Unavailable candidates are not compared; the score sheet
     *     does not show which clusters have since become lost or full
     */
    public static List<String> of(ComponentScores scores, String chosen, Predicate<String> open) {
        Optional<CandidateCluster> next = nextBest(scores, chosen, open);
        return sentences(scores, chosen, head(scores.component(), chosen), next, next);
    }

    /**
     * Explains a move for gain against the cluster that the component left, and names the best other candidate, which may be that cluster.
     *
     * @param proposal the move of Score that was followed; null = none
     */
    public static List<String> ofMove(
            ComponentScores scores,
            String chosen,
            String left,
            MoveProposals.@Nullable Offer proposal,
            Predicate<String> open) {
        Optional<CandidateCluster> before = candidate(scores, left);
        if (before.isEmpty()) {
            return ofForcedMove(
                    scores, chosen, "it moves because " + left + " is no longer among its candidates", open);
        }
        Optional<CandidateCluster> next = nextBest(scores, chosen, open.or(left::equals));
        Optional<String> ahead = gainBeyondValues(scores, chosen, before.get(), proposal);
        if (ahead.isEmpty()) {
            return sentences(scores, chosen, head(scores.component(), chosen), before, next);
        }
        List<String> sentences = new ArrayList<>(List.of(head(scores.component(), chosen) + ahead.get()));
        sentences.addAll(sentences(scores, chosen, "By the values at that time, ", before, next));
        return sentences;
    }

    /**
     * Returns the gain that Score found for a move, if the present values do not show it. Score also counts values that
     * are announced for the next hour, and a sheet has no values of its lesser candidates.
     */
    private static Optional<String> gainBeyondValues(
            ComponentScores scores, String chosen, CandidateCluster left, MoveProposals.@Nullable Offer proposal) {

        return candidate(scores, chosen)
                .flatMap(target -> Optional.ofNullable(proposal)
                        .filter(offer -> offer.percent() > RelativeGainCalculator.percent(target, left) + ROUNDING)
                        .map(offer -> (target.terms().isEmpty()
                                        ? "it is better than " + left.cluster()
                                        : "the announced values put " + chosen + " ahead of " + left.cluster())
                                + ", for " + RelativeGainCalculator.text(offer) + "."));
    }

    /**
     * Explains a move from a cluster in which the component could not stay: first why it left, then the choice among
     * the other clusters.
     *
     * @param departure a clause that names the cluster that was left, and why
     * @param open whether a given candidate was available; false for the cluster that was left
     */
    public static List<String> ofForcedMove(
            ComponentScores scores, String chosen, String departure, Predicate<String> open) {
        Optional<CandidateCluster> next = nextBest(scores, chosen, open);
        List<String> sentences = new ArrayList<>();
        sentences.add(head(scores.component(), chosen) + Phrases.sentence(departure));
        sentences.addAll(sentences(scores, chosen, "Why " + chosen + ": ", next, next));
        return sentences;
    }

    private static List<String> sentences(
            ComponentScores scores,
            String chosen,
            String start,
            Optional<CandidateCluster> compared,
            Optional<CandidateCluster> next) {
        List<String> sentences = new ArrayList<>();
        CandidateCluster winner = candidate(scores, chosen).orElse(null);
        if (winner == null) {
            sentences.add(start + rejection(scores, chosen));
        } else {
            sentences.add(start
                    + compared.map(other -> CandidateComparisonFormatter.decidingReason(winner, other))
                            .orElse(
                                    scores.reasons().containsKey(PendingComponent.NOT_APART)
                                            ? "it is the only cluster that the other copies leave."
                                            : "it is the only cluster that can take the component."));
            next.ifPresent(other -> sentences.add(CandidateComparisonFormatter.nextBest(winner, other)));
            if (winner.broken() > 0
                    && compared.filter(other -> CandidateComparisonFormatter.limitsDecide(winner, other))
                            .isEmpty()) {
                sentences.add("It breaks " + CandidateComparisonFormatter.limits(winner.broken()) + ".");
            }
        }
        RejectionSummary rejected = RejectionSummary.of(scores);
        if (rejected.total() > 0) {
            sentences.add("Ruled out: " + rejected.text() + ".");
        }
        scores.rejections().stream()
                .filter(rejection -> rejection.code().equals(PendingComponent.NO_NETWORK_PATH))
                .findFirst()
                .ifPresent(example -> sentences.add("For example, " + example.text() + "."));
        return sentences;
    }

    /**
     * Returns sentences that tell the user what the total scores do not show. They say why the component does not move
     * to a cluster that scores better, and which cluster has much better values without scoring higher. They also say
     * which values are estimates, and why others are unknown or were not compared.
     */
    public static List<String> remarks(ComponentScores scores, String chosen, RankingAlgorithm algorithm) {
        List<String> sentences = new ArrayList<>();
        Optional.ofNullable(scores.offers()).map(MoveProposals::heldBack).ifPresent(sentences::add);
        CandidateCluster present = candidate(scores, chosen).orElse(null);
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

    /**
     * Says why a component fits nowhere.
     *
     * @param reasons number of rejected clusters by reason code
     */
    public static String fitsNowhere(String component, Map<String, Integer> reasons) {
        RejectionSummary rejected = RejectionSummary.of(reasons);
        return component + " fits nowhere now: " + (rejected.total() == 0 ? "no cluster is known" : rejected.text())
                + ".";
    }

    private static Optional<CandidateCluster> nextBest(ComponentScores scores, String chosen, Predicate<String> open) {
        return scores.candidates().stream()
                .filter(c -> !c.cluster().equals(chosen) && open.test(c.cluster()))
                .findFirst();
    }

    private static Optional<CandidateCluster> candidate(ComponentScores scores, String cluster) {
        return scores.candidates().stream()
                .filter(c -> c.cluster().equals(cluster))
                .findFirst();
    }

    private static String rejection(ComponentScores scores, String cluster) {
        return scores.rejections().stream()
                .filter(r -> r.cluster().equals(cluster))
                .findFirst()
                .map(r -> "it is no candidate now. " + r.text())
                .orElse("it is not among the listed candidates now.");
    }
}
