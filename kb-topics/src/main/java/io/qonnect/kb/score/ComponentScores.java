package io.qonnect.kb.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The scores of all clusters for one component.
 *
 * @param component name of the component
 * @param candidates at most 32 feasible clusters, best first: by lower tier rank, then fewer broken limits, higher
 *     total, better values, and name
 * @param feasible number of feasible clusters, listed or not
 * @param reasons number of rejected clusters by {@link ClusterRejection#code()}
 * @param rejections selected rejections: those of the component's current clusters, then those of the clusters closest
 *     to being feasible; at most 8
 * @param offers the only moves for a better score that may be made; null = the leader works them out from the
 *     candidates' scores
 * @param slotOffers for a spread component, the offers from each cluster that has one of its numbered slots
 * @param forecast the values until the component's deadline; null = it has none, or no value is expected to change
 */
public record ComponentScores(
        String component,
        List<CandidateCluster> candidates,
        int feasible,
        Map<String, Integer> reasons,
        List<ClusterRejection> rejections,
        @Nullable MoveProposals offers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MoveProposals> slotOffers,
        @Nullable RunForecast forecast) {

    /** Creates scores without proposed moves to better-scoring clusters, so that the lead evaluates moves itself. */
    public static ComponentScores withoutOffers(
            String component,
            List<CandidateCluster> candidates,
            int feasible,
            Map<String, Integer> reasons,
            List<ClusterRejection> rejections) {
        return new ComponentScores(component, candidates, feasible, reasons, rejections, null, List.of(), null);
    }

    /** Returns the offers that count for a copy in a cluster; null = the leader works them out. */
    public @Nullable MoveProposals offersFrom(@Nullable String cluster) {
        return slotOffers.stream()
                .filter(proposals -> proposals.from().equals(cluster))
                .findFirst()
                .orElse(offers);
    }

    /** Returns a copy with the moves to better-scoring clusters that were found worthwhile. */
    public ComponentScores with(@Nullable MoveProposals evaluatedOffers) {
        return new ComponentScores(
                component, candidates, feasible, reasons, rejections, evaluatedOffers, slotOffers, forecast);
    }

    /** Returns a copy with the offers for each numbered slot. */
    public ComponentScores withSlotOffers(List<MoveProposals> others) {
        return new ComponentScores(component, candidates, feasible, reasons, rejections, offers, others, forecast);
    }

    public ComponentScores withForecast(@Nullable RunForecast values) {
        return new ComponentScores(component, candidates, feasible, reasons, rejections, offers, slotOffers, values);
    }

    public ComponentScores {
        candidates = List.copyOf(candidates);
        reasons = Collections.unmodifiableMap(new TreeMap<>(reasons));
        rejections = List.copyOf(rejections);
        slotOffers = slotOffers == null ? List.of() : List.copyOf(slotOffers);
    }

    /** Returns these scores with the candidates that a further check refuses turned into rejections. */
    public ComponentScores without(Function<String, Optional<ClusterRejection>> check) {
        List<CandidateCluster> left = new ArrayList<>();
        List<ClusterRejection> rejected = new ArrayList<>(rejections);
        Map<String, Integer> counted = new TreeMap<>(reasons);
        for (CandidateCluster candidate : candidates) {
            check.apply(candidate.cluster())
                    .ifPresentOrElse(
                            rejection -> {
                                rejected.add(rejection);
                                counted.merge(rejection.code(), 1, Integer::sum);
                            },
                            () -> left.add(candidate));
        }
        return new ComponentScores(
                component,
                left,
                feasible - (candidates.size() - left.size()),
                counted,
                rejected,
                offers,
                slotOffers,
                forecast);
    }
}
