package io.qonnect.client.analysis.whatif;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.status.explain.SiteExplainer;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.explain.RejectionSummary;
import io.qonnect.qos.explain.ValueOriginExplainer;
import io.qonnect.qos.filter.RejectionCode;
import io.qonnect.qos.objective.AmountFormatter;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.traffic.TrafficExplainer;
import io.qonnect.qos.traffic.TrafficFlow;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Ranks all clusters for one component by their current scores. Unlike the records of the {@code score-sheets} topic,
 * it lists every cluster with its points for every objective.
 *
 * @param cluster where the component runs; null = nowhere
 * @param gainNeeded the minimum gain in per cent for which the component moves to a better-scoring cluster
 * @param candidates the clusters that could take the component, the best first
 * @param rejected the other clusters, by name
 * @param ruledOut the rejected clusters by reason, first what an operator can change
 * @param clusters where the numbered slots of a spread component run, in their order; empty for other components
 * @param sites the number of sites of a component with {@code clusters: All}, which has no candidates; null for others
 */
public record CurrentClusterRanking(
        @Nullable String cluster,
        RankingAlgorithm algorithm,
        double gainNeeded,
        List<Ranked> candidates,
        List<Rejected> rejected,
        List<RuledOut> ruledOut,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> clusters,
        @Nullable Integer sites) {
    /**
     * The clusters that are rejected for one reason.
     *
     * @param text their number and the reason, such as "3 clusters are cordoned"
     * @param detailed whether the sentences in {@code rejected} say more about each of them
     */
    public record RuledOut(String code, String text, List<String> clusters, boolean detailed) {}

    /**
     * A cluster that could take the component.
     *
     * @param total 0 (worst) to 1 (best); a preferred tier and preferred limits take precedence over the total
     * @param why why the component runs there, or why not
     */
    public record Ranked(String cluster, double total, List<Points> terms, String why) {}

    /**
     * What one objective, such as cost, adds to a cluster's total score.
     *
     * @param points from 0 to the weight
     * @param value the compared value with its unit
     */
    public record Points(Objective objective, double weight, double points, String value) {}

    public record Rejected(String cluster, String code, String why) {}

    /** Ranks the clusters; fails with a {@link RequestFailed} if there is no such component. */
    public static CurrentClusterRanking of(DryRunSnapshot state, ComponentKey key, Instant now) {
        DryRunInput dryRunInput = state.situation();
        ApplicationSpec spec = CurrentSpec.of(key.application(), dryRunInput.wishes())
                .orElseThrow(() -> RequestFailed.refused("There is no application " + key.application() + "."));
        ComponentSpec component = spec.component(key.component())
                .orElseThrow(
                        () -> RequestFailed.refused(key.application() + " has no component " + key.component() + "."));
        Decision decision = dryRunInput.decisions().get(key.application());
        Map<String, Rejected> rejected = new TreeMap<>();
        Consumer<ClusterRejection> reject =
                no -> rejected.put(no.cluster(), new Rejected(no.cluster(), no.code(), no.text()));
        if (SlotPlace.isAtSites(component, decision)) {
            SiteExplainer.exceptions(component, decision, dryRunInput.clusters().values())
                    .forEach(reject);
            return new CurrentClusterRanking(
                    null,
                    spec.qos().algorithm(),
                    spec.minImprovementPercent(),
                    List.of(),
                    List.copyOf(rejected.values()),
                    byReason(rejected.values()),
                    List.of(),
                    SlotPlace.sites(decision, component.name()).size());
        }
        ScoreRequest request = dryRunInput.scoreRequest(key.application(), now);
        ComponentScores scores = Scorer.scoreAllClusters(request, component);
        TrafficExplainer traffic = decision == null || !TrafficFlow.mayCount(spec)
                ? null
                : TrafficExplainer.of(spec, Scorer.score(request), decision).orElse(null);
        Map<Slot, String> places = SlotPlace.running(decision, component.name());
        boolean spread = SlotPlace.numberedSlots(decision, component.name()).size() > 1;
        BiFunction<Slot, ComponentScores, ClusterRankingExplainer> explainer =
                (slot, seen) -> new ClusterRankingExplainer(spec, component, slot, seen, decision, traffic, now);
        Function<CandidateCluster, String> reasons = decision != null && spread
                ? new SlotRankingExplainer(component, decision, scores, request.profiles(), explainer)::of
                : explainer.apply(Slot.first(component.name()), scores)::of;
        scores.rejections().forEach(reject);
        state.members().values().stream()
                .filter(member -> member.profile() == null)
                .forEach(member -> reject.accept(new ClusterRejection(
                        member.name(),
                        RejectionCode.NOT_READY.text(),
                        "Nothing is known of " + member.name() + " yet.")));
        return new CurrentClusterRanking(
                places.values().stream().findFirst().orElse(null),
                spec.qos().algorithm(),
                spec.minImprovementPercent(),
                scores.candidates().stream()
                        .map(one -> new Ranked(
                                one.cluster(),
                                one.total(),
                                one.terms().stream()
                                        .map(CurrentClusterRanking::points)
                                        .toList(),
                                reasons.apply(one)))
                        .toList(),
                List.copyOf(rejected.values()),
                byReason(rejected.values()),
                spread ? List.copyOf(places.values()) : List.of(),
                null);
    }

    private static Points points(ScoreTerm term) {
        String value = term.raw() == null ? "unknown" : AmountFormatter.text(term.raw(), term.unit());
        return new Points(
                term.objective(),
                term.weight(),
                term.contribution(),
                value
                        + ValueOriginExplainer.mark(term)
                                .map(mark -> " (" + mark + ")")
                                .orElse(""));
    }

    private static List<RuledOut> byReason(Collection<Rejected> rejected) {
        return RejectionSummary.of(rejected.stream()
                        .map(no -> new ClusterRejection(no.cluster(), no.code(), no.why()))
                        .toList())
                .groups()
                .stream()
                .map(group -> new RuledOut(
                        group.code(),
                        group.text(),
                        group.examples().stream().map(ClusterRejection::cluster).toList(),
                        RejectionKind.of(group.code()).hasDetails()))
                .toList();
    }
}
