package io.qonnect.planner.selection;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.planner.capacity.Fit;
import io.qonnect.planner.selection.SelectionResult.Kind;
import io.qonnect.qos.filter.RejectionCode;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.gain.RelativeGainCalculator;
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
    private final MinimumGain minimum;
    private final Map<String, String> refused = new TreeMap<>();

    /**
     * Creates a selector for one component.
     *
     * @param component the component as the wish specifies it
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
        this.minimum = new MinimumGain(minImprovementPercent);
    }

    /**
     * Chooses a cluster for a component that is not placed.
     *
     * @param retryFailed whether to fall back to a cluster on which the component failed, if no other cluster can take
     *     the component
     * @param down whether users wait for the component, so that the soonest start counts before the score
     */
    public SelectionResult place(boolean retryFailed, boolean down) {
        CandidateCluster best = best(Map.of(), down, retryFailed);
        if (best == null && retryFailed) {
            best = bestOf(Map.of(), down, true);
        }
        return best == null
                ? noClusterPick(Kind.Nowhere, null, "no cluster can take " + component.name() + " now")
                : chosen(Kind.Place, best, best.cluster() + " is the best of those that can take it", null);
    }

    /** Decides whether a placed component stays on its cluster. */
    public SelectionResult keep(CurrentPlacement present) {
        Optional<LeaveReason> leave = reasonToLeave(present);
        if (leave.isPresent()) {
            CandidateCluster best = best(Map.of(present.cluster(), ""), present.isBroken(), true);
            return best == null
                    ? stuck(present, leave.get().text())
                    : chosen(Kind.Leave, best, leave.get().text(), null);
        }
        SelectionResult offer = present.mayMove() ? findBetterCluster(present) : null;
        return offer != null
                ? offer
                : SelectionResult.remaining(
                        Kind.Stay,
                        present.cluster(),
                        total(present.cluster()),
                        "it stays in " + present.cluster(),
                        Map.copyOf(refused));
    }

    /**
     * Returns the first candidate that is sufficiently better than the current cluster. That candidate need not have
     * the best score.
     */
    private @Nullable SelectionResult findBetterCluster(CurrentPlacement present) {
        CandidateCluster now = candidate(present.cluster());
        MoveProposals evaluatedOffers = present.proposals(scores);
        for (CandidateCluster candidate : scores.candidates()) {
            if (evaluatedOffers != null && now != null && CandidateCluster.RANK.compare(candidate, now) == 0) {
                return firstFeasibleOffer(evaluatedOffers, now);
            }
            if (candidate.equals(now)) {
                return null;
            }
            Optional<String> advantage =
                    Optional.of(candidate).filter(this::isOpenToOffers).map(open -> better(open, now, present));
            if (advantage.isPresent()) {
                return chosen(Kind.Offer, candidate, advantage.get(), present.proposal(scores, candidate.cluster()));
            }
        }
        return null;
    }

    /** Returns the first move that the Score stage found worthwhile and whose target cluster can take the component. */
    private @Nullable SelectionResult firstFeasibleOffer(MoveProposals evaluatedOffers, CandidateCluster present) {
        for (MoveProposals.Offer offer : evaluatedOffers.of(present.cluster())) {
            CandidateCluster candidate = Optional.ofNullable(candidate(offer.cluster()))
                    .filter(this::isOpenToOffers)
                    .orElse(null);
            if (candidate != null) {
                return chosen(
                        Kind.Offer,
                        candidate,
                        comparison(candidate, present) + ", for " + RelativeGainCalculator.text(offer)
                                + (offer.price() == null ? "" : ", which pays for " + offer.price()),
                        offer);
            }
        }
        return null;
    }

    private static String comparison(CandidateCluster offer, CandidateCluster present) {
        return offer.cluster() + " is better than " + present.cluster();
    }

    /**
     * Returns the result for a component that must leave but that no other cluster can take. If the current cluster
     * merely lacks the capacity for the component to grow, the component also waits for that capacity.
     */
    private SelectionResult stuck(CurrentPlacement present, String broken) {
        ExclusionReason full = remainingCapacity.growthRejection(present, component);
        if (full != null) {
            refused.put(present.cluster(), full.text());
        }
        return noClusterPick(Kind.Stuck, present.cluster(), broken + "; no other cluster can take it now");
    }

    /** Returns why the component must leave; empty = it may stay. */
    public Optional<LeaveReason> reasonToLeave(CurrentPlacement present) {
        return Optional.ofNullable(present.leave())
                .or(() -> exclusion(scores, present.cluster()))
                .or(() -> Optional.ofNullable(remainingCapacity.growthRejection(present, component))
                        .map(full -> new LeaveReason(LeaveReason.Kind.Capacity, full.text())));
    }

    /** Returns why the score sheet excludes a cluster even for a component that already runs there. */
    public static Optional<LeaveReason> exclusion(ComponentScores scores, String cluster) {
        return scores.rejections().stream()
                .filter(r -> r.cluster().equals(cluster) && !RejectionCode.isOnlyForNew(r.code()))
                .map(rejection -> new LeaveReason(LeaveReason.Kind.Excluded, rejection.text()))
                .findFirst();
    }

    /** Whether the score sheet rejects a cluster for the component's tiers or affinity. */
    public static boolean isOutsideDeclaration(ComponentScores scores, String cluster) {
        return scores.rejections().stream()
                .anyMatch(no -> no.cluster().equals(cluster)
                        && (no.code().equals(RejectionCode.TIER_MISMATCH.text())
                                || no.code().equals(RejectionCode.NOT_IN_AFFINITY.text())
                                || no.code().equals(RejectionCode.NOT_NAMED.text())));
    }

    /**
     * Whether pods of the component may go on running in a cluster. The cluster must be a candidate, or be rejected for
     * a reason that applies only to new placements.
     */
    public static boolean mayStayIn(ComponentScores scores, String cluster) {
        return scores.candidates().stream()
                        .anyMatch(candidate -> candidate.cluster().equals(cluster))
                || scores.rejections().stream()
                        .anyMatch(no -> no.cluster().equals(cluster) && RejectionCode.isOnlyForNew(no.code()));
    }

    /**
     * Returns the best candidate that can take the component. The clusters in {@code leave}, and clusters on which the
     * component failed, are skipped.
     */
    private @Nullable CandidateCluster best(Map<String, String> leave, boolean down, boolean triesUnlikely) {
        Map<String, String> out = new TreeMap<>(failedAttempts.failed());
        out.putAll(leave);
        return bestOf(out, down, triesUnlikely);
    }

    /** Returns the first candidate of the lowest {@link Fit#rank}, and records why those before it were passed over. Room breaks a tie of scores. */
    private @Nullable CandidateCluster bestOf(Map<String, String> skipped, boolean down, boolean triesUnlikely) {
        CandidateCluster best = null;
        Fit bestFit = Fit.NOW;
        Map<String, String> slower = new TreeMap<>();
        for (CandidateCluster candidate : scores.candidates()) {
            String cluster = candidate.cluster();
            boolean ties = best != null
                    && CandidateCluster.RANK.compare(candidate, best) == 0
                    && candidate.total() == best.total();
            if (best != null && bestFit.rank(down || ties) == 0) {
                break;
            }
            if (skipped.containsKey(cluster) || !canTake(cluster)) {
                continue;
            }
            Fit fit = remainingCapacity.fit(cluster, component);
            if (fit.start() == Fit.Start.Unlikely && !triesUnlikely) {
                refused.put(cluster, fit.describe(cluster));
            } else if (best == null || fit.rank(down) < bestFit.rank(down) || (ties && fit.equals(Fit.NOW))) {
                String advantage = ", and "
                        + (ties && fit.equals(Fit.NOW)
                                ? cluster + " is as good and has room now"
                                : fit.describe(cluster));
                slower.forEach((other, delay) -> refused.put(other, delay + advantage));
                best = candidate;
                bestFit = fit;
            }
            slower.put(cluster, fit.describe(cluster));
        }
        return best;
    }

    /** Whether a cluster can take the component. If not, records why. */
    private boolean canTake(String cluster) {
        ExclusionReason exclusion = remainingCapacity.refuses(cluster, component);
        if (exclusion != null) {
            refused.put(cluster, exclusion.text());
        }
        return exclusion == null;
    }

    /** Whether a component that could stay may move to a candidate. Only a move by hand may count on preemption. */
    private boolean isOpenToOffers(CandidateCluster candidate) {
        String cluster = candidate.cluster();
        if (failedAttempts.failed().containsKey(cluster) || !canTake(cluster)) {
            return false;
        }
        Fit fit = remainingCapacity.fit(cluster, component);
        boolean open = fit.isHarmless() || cluster.equals(component.movedTo());
        if (!open) {
            refused.put(cluster, fit.describe(cluster));
        }
        return open;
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
        if (offer.cluster().equals(component.movedTo())) {
            return component.name() + " was moved to " + offer.cluster() + " by hand";
        }
        if (offer.tierRank() != present.tierRank()) {
            return offer.tierRank() < present.tierRank()
                    ? "the tier of " + offer.cluster() + " is preferred to that of " + present.cluster()
                    : null;
        }
        if (offer.broken() != present.broken()) {
            return offer.broken() < present.broken()
                    ? offer.cluster() + " breaks fewer preferred limits than " + present.cluster()
                    : null;
        }
        if (offer.total() <= present.total() || !minimum.justifiesMove(offer, present, place.newWish())) {
            return null;
        }
        return comparison(offer, present)
                + (present.terms().isEmpty()
                        ? ""
                        : ", for " + RelativeGainCalculator.text(RelativeGainCalculator.percent(offer, present)));
    }

    private SelectionResult chosen(
            Kind kind, CandidateCluster candidate, String text, MoveProposals.@Nullable Offer proposal) {
        return new SelectionResult(
                kind,
                candidate.cluster(),
                candidate.total(),
                text,
                Map.of(),
                Map.copyOf(refused),
                null,
                remainingCapacity.fit(candidate.cluster(), component).start(),
                proposal);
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
                refusals.full(),
                Fit.Start.Now,
                null);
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
