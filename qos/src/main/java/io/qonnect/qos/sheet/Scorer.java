package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.method.RankingMethod;
import io.qonnect.qos.method.ScoreNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Creates score sheets, which rate every component of an application against every cluster. */
public final class Scorer {
    private Scorer() {}

    public static ScoreSheet score(ScoreRequest scoreRequest) {
        ScoreRequest request = scoreRequest.withCurrentCalendarValues();
        ApplicationSpec spec = request.spec();
        Optional<RankingMethod> method = ScoreNormaliser.method(spec.qos().algorithm());
        CostSheetBuilder costs = new CostSheetBuilder(request);
        List<ComponentScores> components = new ArrayList<>();
        spec.components().forEach(component -> components.add(score(request, component, method, costs)));
        return new ScoreSheet(
                request.application(),
                request.generation(),
                request.profileOffset(),
                spec.qos().algorithm(),
                false,
                components,
                costs.build());
    }

    /** Creates the score sheet of a deleted application. */
    public static ScoreSheet deleted(AppKey application, long generation, long profileOffset) {
        return new ScoreSheet(application, generation, profileOffset, RankingAlgorithm.Borda, true, List.of(), null);
    }

    /**
     * Scores one component and lists every cluster with all per-objective scores. The result may be too large for a
     * score sheet.
     */
    public static ComponentScores scoreAllClusters(ScoreRequest scoreRequest, ComponentSpec component) {
        ScoreRequest request = scoreRequest.withCurrentCalendarValues();
        Optional<RankingMethod> method =
                ScoreNormaliser.method(request.spec().qos().algorithm());
        FeasibilityResult selection = FeasibilityResult.of(request, component, method.isPresent());
        List<ScoredCluster> ranked = ranked(request, component, selection, method);
        List<ClusterRejection> rejections = selection.rejected().stream()
                .map(FeasibilityResult.Rejected::rejection)
                .toList();
        return new ComponentScores(
                component.name(),
                ranked.stream().map(cluster -> cluster.candidate(true)).toList(),
                ranked.size(),
                rejections.stream().collect(Collectors.toMap(ClusterRejection::code, one -> 1, Integer::sum)),
                rejections,
                MoveTargetEvaluator.offers(request, component, ranked),
                SpreadScorer.appliesTo(request, component) && !component.runsAtAllSites()
                        ? new SpreadScorer(request, component, ranked).offers()
                        : List.of(),
                null);
    }

    private static List<ScoredCluster> ranked(
            ScoreRequest request,
            ComponentSpec component,
            FeasibilityResult selection,
            Optional<RankingMethod> method) {
        QosSpec qos = request.spec().qos();
        return method.map(m -> ClusterRanker.run(selection.feasible(), qos, request.demandOf(component), m))
                .orElse(List.of());
    }

    private static ComponentScores score(
            ScoreRequest request, ComponentSpec component, Optional<RankingMethod> method, CostSheetBuilder costs) {
        String name = component.name();
        if (component.runsAtAllSites()) {
            // the lead finds the sites by tiers and affinity alone, and only needs to see that this version was scored
            return ComponentScores.withoutOffers(name, List.of(), 0, Map.of(), List.of());
        }
        FeasibilityResult selection = FeasibilityResult.of(request, component, method.isPresent());
        List<ScoredCluster> ranked = ranked(request, component, selection, method);
        List<MoveProposals> slotOffers = List.of();
        ScoreSheetTruncator.Listing listing = ScoreSheetTruncator.Listing.of(costs.listedFor(name));
        if (SpreadScorer.appliesTo(request, component)) {
            SpreadScorer spread = new SpreadScorer(request, component, ranked);
            slotOffers = spread.offers();
            listing = spread.listing(listing.present(), slotOffers);
        }
        ComponentScores scores = ScoreSheetTruncator.of(
                        name, ranked, selection.rejected(), listing, request.fullOf(name))
                .with(MoveTargetEvaluator.offers(request, component, ranked))
                .withSlotOffers(slotOffers);
        costs.add(component, selection, ranked, scores);
        return scores.withForecast(RunForecastBuilder.build(request, component, ranked, scores));
    }
}
