package io.qonnect.qos.score;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.MaxResourceRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@link ScoreCore} keeps about one application: its spec, the clusters that the lead found full, and the last
 * published {@link ScoreSheet}.
 */
final class ScoredApplication {
    private final Wish wish;
    private final MaxResourceRequest largestRequest;
    private final Map<String, Set<String>> full = new TreeMap<>();
    private final Map<String, Demand> demands = new TreeMap<>();
    private @Nullable ScoreSheet lastSheet;

    ScoredApplication(Wish whole) {
        this.wish = withoutManifests(whole);
        whole.wanted()
                .ifPresent(all ->
                        all.components().forEach(component -> demands.put(component.name(), Demand.of(component))));
        ApplicationSpec spec = wish.spec();
        this.largestRequest = spec == null ? MaxResourceRequest.NONE : MaxResourceRequest.of(spec);
    }

    Wish wish() {
        return wish;
    }

    /** Returns what the manifests of each component ask of nodes. */
    Map<String, Demand> demands() {
        return demands;
    }

    /** Returns what the pods of a copy ask of nodes. An autoscaler or a site's override may have changed their number. */
    Demand demandOf(SlotCopy copy) {
        String name = copy.slot().component();
        Demand asked = Objects.requireNonNull(demands.get(name));
        if (copy.scaled() != null) {
            return asked.running(copy.scaled());
        }
        ComponentSpec component = wish.wanted().orElseThrow().component(name).orElseThrow();
        return copy.slot().isSite() && copy.replicas() != component.replicas()
                ? asked.running(component.withReplicas(copy.replicas()).totalRequest())
                : asked;
    }

    MaxResourceRequest largestRequest() {
        return largestRequest;
    }

    /** Returns the wish without its manifests, which scoring does not need. */
    static Wish withoutManifests(Wish wish) {
        ApplicationSpec spec = wish.spec();
        if (spec == null) {
            return wish;
        }
        List<ComponentSpec> components = spec.components().stream()
                .map(c -> ComponentSpec.builder(c.name(), c.replicas(), c.request())
                        .tiers(c.tiers())
                        .largestPod(c.largestPod())
                        .requestOnce(c.requestOnce())
                        .affinity(c.affinity())
                        .connectivity(c.connectivity())
                        .movedTo(c.movedTo())
                        .spread(c.spread())
                        .data(c.data())
                        .run(c.run())
                        .build())
                .toList();
        ApplicationSpec bare = new ApplicationSpec(
                components,
                spec.qos(),
                spec.tolerationSeconds(),
                spec.fencing(),
                spec.minImprovementPercent(),
                spec.cooldownSeconds(),
                null,
                Map.of(),
                true,
                List.of(),
                Map.of(),
                null);
        return Wish.builder(wish.application(), wish.generation(), wish.hash())
                .deleted(wish.deleted())
                .spec(bare)
                .build();
    }

    /** Returns the clusters that the lead found full, by component. */
    Map<String, Set<String>> full() {
        return full;
    }

    void setFull(Map<String, List<String>> clusters) {
        full.clear();
        clusters.forEach((component, names) -> full.put(component, new TreeSet<>(names)));
    }

    /**
     * Removes a cluster from the lists of full clusters, because capacity was freed there. Returns whether the cluster
     * was listed as full.
     */
    boolean removeFromFull(String cluster) {
        boolean was = false;
        for (Set<String> names : full.values()) {
            was |= names.remove(cluster);
        }
        return was;
    }

    /**
     * Remembers a {@link ScoreSheet}, and returns whether it differs from the previous one and so needs publishing.
     * Timestamps and the offset in {@code cluster-profiles} are ignored, because they change even when the scores do
     * not.
     */
    boolean recordSheet(ScoreSheet sheet) {
        ScoreSheet bare = bare(sheet);
        boolean hasChanged = !bare.equals(lastSheet);
        lastSheet = bare;
        return hasChanged;
    }

    /** Whether this score sheet could lead to a different placement than the last published sheet. */
    boolean mayChangeChoice(ScoreSheet sheet) {
        return lastSheet == null
                || !choices(sheet).equals(choices(lastSheet))
                || !Objects.equals(sheet.costs(), lastSheet.costs())
                || !forecasts(sheet).equals(forecasts(lastSheet));
    }

    private static List<RunForecast> forecasts(ScoreSheet sheet) {
        return sheet.components().stream()
                .map(ComponentScores::forecast)
                .filter(Objects::nonNull)
                .toList();
    }

    private static List<RankingSummary> choices(ScoreSheet sheet) {
        return sheet.components().stream().map(RankingSummary::of).toList();
    }

    /**
     * The parts of a component's scores that can change which cluster the lead chooses. Exact scores are left out, so
     * that a small change of a price gives an equal summary.
     *
     * @param ranks each candidate's tier preference and number of violated Preferred constraints, by cluster
     * @param reasons the number of rejected clusters, by rejection code
     * @param wanted the best cluster to place the component in or move it to, for each slot; empty = there is none
     */
    private record RankingSummary(Map<String, List<Integer>> ranks, Map<String, Integer> reasons, List<String> wanted) {

        static RankingSummary of(ComponentScores scores) {
            Map<String, List<Integer>> ranks = scores.candidates().stream()
                    .collect(Collectors.toMap(CandidateCluster::cluster, c -> List.of(c.tierRank(), c.broken())));
            MoveProposals offers = scores.offers();
            Stream<String> wanted = offers == null || offers.from().isEmpty()
                    ? scores.candidates().stream().map(CandidateCluster::cluster)
                    : offers.worthwhile().stream().map(MoveProposals.Offer::cluster);
            Stream<String> bySlot = scores.slotOffers().stream()
                    .map(slot -> slot.worthwhile().isEmpty()
                            ? slot.from()
                            : slot.worthwhile().get(0).cluster());
            return new RankingSummary(
                    ranks, scores.reasons(), (scores.slotOffers().isEmpty() ? wanted.limit(1) : bySlot).toList());
        }
    }

    private static ScoreSheet bare(ScoreSheet sheet) {
        return new ScoreSheet(
                sheet.application(),
                sheet.generation(),
                0,
                sheet.algorithm(),
                sheet.deleted(),
                sheet.components().stream().map(ScoredApplication::bare).toList(),
                sheet.costs());
    }

    private static ComponentScores bare(ComponentScores scores) {
        return new ComponentScores(
                scores.component(),
                scores.candidates().stream().map(ScoredApplication::bare).toList(),
                scores.feasible(),
                scores.reasons(),
                scores.rejections(),
                scores.offers(),
                scores.slotOffers(),
                scores.forecast());
    }

    private static CandidateCluster bare(CandidateCluster candidate) {
        return candidate.with(
                candidate.terms().stream().map(ScoredApplication::bare).toList());
    }

    private static ScoreTerm bare(ScoreTerm t) {
        return new ScoreTerm(
                t.objective(),
                t.raw(),
                t.unit(),
                t.normalized(),
                t.weight(),
                t.contribution(),
                t.state(),
                t.source(),
                null,
                t.parts(),
                t.negligible(),
                t.notes());
    }
}
