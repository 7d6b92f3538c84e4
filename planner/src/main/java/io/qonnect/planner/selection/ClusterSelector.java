package io.qonnect.planner.selection;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.planner.selection.SelectionResult.Kind;
import io.qonnect.qos.explain.RelativeGainCalculator;
import io.qonnect.qos.filter.RejectionCode;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster of one component. The selector tries the scored clusters, best first. It skips those that are
 * unavailable or full, and those on which the component failed. A placed component moves only in these cases:
 *
 * <ul>
 *   <li>Its cluster no longer meets its constraints.
 *   <li>Its resource request has grown and no longer fits.
 *   <li>It is forced to leave, as in a drain.
 *   <li>Another cluster is sufficiently better.
 * </ul>
 */
public final class ClusterSelector {
    private final ComponentSpec component;
    private final ComponentScores scores;
    private final RemainingCapacity remainingCapacity;
    private final FailedPlacementAttempts failedAttempts;
    private final double minImprovementPercent;
    private final Map<String, String> refused = new TreeMap<>();

    /**
     * Creates a selector for one component.
     *
     * @param component the component as the application spec specifies it
     * @param scores scores for that spec
     * @param remainingCapacity capacity left on the clusters
     * @param failedAttempts results of earlier choices
     * @param minImprovementPercent improvement that a better-scoring cluster must bring for the component to move
     */
    public ClusterSelector(
            ComponentSpec component,
            ComponentScores scores,
            RemainingCapacity remainingCapacity,
            FailedPlacementAttempts failedAttempts,
            double minImprovementPercent) {
        this.component = component;
        this.scores = scores;
        this.remainingCapacity = remainingCapacity;
        this.failedAttempts = failedAttempts;
        this.minImprovementPercent = minImprovementPercent;
    }

    /**
     * Chooses a cluster for a component that is not placed.
     *
     * @param retryFailed whether to fall back to a cluster on which the component failed, if no other cluster can take
     *     the component
     */
    public SelectionResult place(boolean retryFailed) {
        CandidateCluster best = best(Map.of());
        if (best == null && retryFailed) {
            best = bestOf(Map.of());
        }
        return best == null
                ? noClusterPick(Kind.Nowhere, null, "no cluster can take " + component.name() + " now")
                : chosen(Kind.Place, best, best.cluster() + " is the best of those that can take it");
    }

    /** Decides whether a placed component stays on its cluster. */
    public SelectionResult keep(CurrentPlacement present) {
        String broken = broken(present);
        if (broken != null) {
            CandidateCluster best = best(Map.of(present.cluster(), ""));
            return best == null ? stuck(present, broken) : chosen(Kind.Leave, best, broken);
        }
        SelectionResult offer = present.mayMove() ? findBetterCluster(present) : null;
        return offer != null
                ? offer
                : new SelectionResult(
                        Kind.Stay,
                        present.cluster(),
                        total(present.cluster()),
                        "it stays in " + present.cluster(),
                        Map.of(),
                        Map.copyOf(refused),
                        null);
    }

    /**
     * Returns the first candidate that is sufficiently better than the current cluster. That candidate need not have
     * the best score.
     */
    private @Nullable SelectionResult findBetterCluster(CurrentPlacement present) {
        CandidateCluster now = candidate(present.cluster());
        MoveProposals evaluatedOffers = present.newWish() ? null : scores.offers();
        for (CandidateCluster candidate : scores.candidates()) {
            if (evaluatedOffers != null && now != null && CandidateCluster.RANK.compare(candidate, now) == 0) {
                return firstFeasibleOffer(evaluatedOffers, now);
            }
            if (candidate.equals(now)) {
                return null;
            }
            String better = isOpen(candidate, failedAttempts.failed()) ? better(candidate, now, present) : null;
            if (better != null) {
                return chosen(Kind.Offer, candidate, better);
            }
        }
        return null;
    }

    /** Returns the first move that the Score stage found worthwhile and whose target cluster can take the component. */
    private @Nullable SelectionResult firstFeasibleOffer(MoveProposals evaluatedOffers, CandidateCluster present) {
        for (MoveProposals.Offer offer : evaluatedOffers.of(present.cluster())) {
            CandidateCluster candidate = candidate(offer.cluster());
            if (candidate != null && isOpen(candidate, failedAttempts.failed())) {
                return chosen(
                        Kind.Offer,
                        candidate,
                        comparison(candidate, present) + ", for " + RelativeGainCalculator.text(offer.percent()));
            }
        }
        return null;
    }

    private static String comparison(CandidateCluster offer, CandidateCluster present) {
        return String.format(
                Locale.ROOT,
                "%s scores %.3f against %.3f of %s",
                offer.cluster(),
                offer.total(),
                present.total(),
                present.cluster());
    }

    /**
     * Returns the result for a component that must leave but that no other cluster can take. If the current cluster
     * merely lacks the capacity for the component to grow, the component also waits for that capacity.
     */
    private SelectionResult stuck(CurrentPlacement present, String broken) {
        ClusterAvailability.ExclusionReason full = remainingCapacity.growthRejection(present, component);
        if (full != null) {
            refused.put(present.cluster(), full.text());
        }
        return noClusterPick(Kind.Stuck, present.cluster(), broken + "; no other cluster can take it now");
    }

    /** Returns why the component must leave; null = it may stay. */
    public @Nullable String broken(CurrentPlacement present) {
        if (present.leave() != null) {
            return present.leave();
        }
        String excluded = exclusionReason(scores, present.cluster());
        if (excluded != null) {
            return excluded;
        }
        ClusterAvailability.ExclusionReason full = remainingCapacity.growthRejection(present, component);
        return full == null ? null : full.text();
    }

    /**
     * Returns why the score sheet excludes a cluster even for a component that already runs there; null = it is not
     * excluded.
     */
    public static @Nullable String exclusionReason(ComponentScores scores, String cluster) {
        return scores.rejections().stream()
                .filter(r -> r.cluster().equals(cluster) && !RejectionCode.isOnlyForNew(r.code()))
                .map(ClusterRejection::text)
                .findFirst()
                .orElse(null);
    }

    /**
     * Whether pods of the component may go on running in a cluster. The cluster must be a candidate, or be rejected for a reason that applies only to new placements.
     */
    public static boolean mayStayIn(ComponentScores scores, String cluster) {
        return scores.candidates().stream()
                        .anyMatch(candidate -> candidate.cluster().equals(cluster))
                || scores.rejections().stream()
                        .anyMatch(no -> no.cluster().equals(cluster) && RejectionCode.isOnlyForNew(no.code()));
    }

    /**
     * Returns the first candidate that can take the component. The clusters in {@code leave}, and clusters on which the
     * component failed, are skipped.
     */
    private @Nullable CandidateCluster best(Map<String, String> leave) {
        Map<String, String> out = new TreeMap<>(failedAttempts.failed());
        out.putAll(leave);
        return bestOf(out);
    }

    private @Nullable CandidateCluster bestOf(Map<String, String> leave) {
        CandidateCluster best = scores.candidates().stream()
                .filter(candidate -> isOpen(candidate, leave))
                .findFirst()
                .orElse(null);
        return best == null || remainingCapacity.fitsExistingNodes(best.cluster(), component)
                ? best
                : preferWithoutScaleUp(best, leave);
    }

    /**
     * Returns the first candidate that ties with the best candidate and needs no additional node. Returns the best
     * candidate if there is no such tie.
     */
    private CandidateCluster preferWithoutScaleUp(CandidateCluster best, Map<String, String> leave) {
        Optional<CandidateCluster> other = scores.candidates().stream()
                .filter(c -> CandidateCluster.RANK.compare(c, best) == 0 && c.total() == best.total())
                .filter(c -> remainingCapacity.fitsExistingNodes(c.cluster(), component) && isOpen(c, leave))
                .findFirst();
        other.ifPresent(o -> refused.put(
                best.cluster(),
                best.cluster() + " would have to add a node, and " + o.cluster() + " is as good and has room now"));
        return other.orElse(best);
    }

    private boolean isOpen(CandidateCluster candidate, Map<String, String> leave) {
        if (leave.containsKey(candidate.cluster())) {
            return false;
        }
        ClusterAvailability.ExclusionReason exclusion = remainingCapacity.refuses(candidate.cluster(), component);
        if (exclusion != null) {
            refused.put(candidate.cluster(), exclusion.text());
        }
        return exclusion == null;
    }

    /**
     * Returns why the candidate {@code offer} is better than the present cluster; null = it is not better. A more
     * preferred tier outweighs any score, and so does meeting a Preferred limit.
     */
    private @Nullable String better(
            CandidateCluster offer, @Nullable CandidateCluster present, CurrentPlacement place) {
        if (present == null) {
            return place.newWish() ? offer.cluster() + " is a candidate, and " + place.cluster() + " is not" : null;
        }
        if (offer.tierRank() != present.tierRank()) {
            return offer.tierRank() < present.tierRank()
                    ? "the tier of " + offer.cluster() + " is wished for before that of " + present.cluster()
                    : null;
        }
        if (offer.broken() != present.broken()) {
            return offer.broken() < present.broken()
                    ? offer.cluster() + " breaks " + offer.broken() + " of the preferred limits, and "
                            + present.cluster() + " " + present.broken()
                    : null;
        }
        if (offer.total() <= present.total() || !gainsEnough(offer, present, place)) {
            return null;
        }
        return comparison(offer, present)
                + (present.terms().isEmpty()
                        ? ""
                        : ", for " + RelativeGainCalculator.text(RelativeGainCalculator.percent(offer, present)));
    }

    /**
     * Whether a better cluster is enough of an improvement to justify a move. Normally the raw values, such as prices,
     * must improve by {@code minImprovementPercent}. Scores can exaggerate: prices of 1.00 and 1.01 may score 1 and 0.
     * An improvement of the score suffices only if the application spec is new or neither candidate has raw values.
     */
    private boolean gainsEnough(CandidateCluster offer, CandidateCluster present, CurrentPlacement place) {
        boolean byScore = 100 * (offer.total() - present.total()) >= minImprovementPercent * present.total();
        return RelativeGainCalculator.percent(offer, present) >= minImprovementPercent
                || (byScore
                        && (place.newWish()
                                || (offer.terms().isEmpty() && present.terms().isEmpty())));
    }

    private SelectionResult chosen(Kind kind, CandidateCluster candidate, String text) {
        return new SelectionResult(
                kind,
                candidate.cluster(),
                candidate.total(),
                text,
                Map.of(),
                Map.copyOf(refused),
                null,
                !remainingCapacity.fitsExistingNodes(candidate.cluster(), component));
    }

    private SelectionResult noClusterPick(Kind kind, @Nullable String cluster, String text) {
        ClusterRefusalCollector refusals = new ClusterRefusalCollector(
                scores, failedAttempts, other -> remainingCapacity.refuses(other, component));
        refused.putAll(refusals.texts());
        return new SelectionResult(
                kind,
                cluster,
                cluster == null ? 0 : total(cluster),
                text,
                refusals.reasons(),
                Map.copyOf(refused),
                refusals.full());
    }

    private @Nullable CandidateCluster candidate(String cluster) {
        return scores.candidates().stream()
                .filter(c -> c.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
    }

    private double total(String cluster) {
        CandidateCluster candidate = candidate(cluster);
        return candidate == null ? 0 : candidate.total();
    }
}
