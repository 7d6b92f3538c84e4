package io.qonnect.qos.sheet;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.method.RankingMethod;
import io.qonnect.qos.method.ScoreNormaliser;
import io.qonnect.qos.objective.ObjectiveCalculator;
import io.qonnect.qos.objective.ObjectiveCalculators;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.sheet.FeasibilityResult.FeasibleCluster;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Ranks the clusters that can take a component. Clusters in a tier (cloud, fog or edge) that the component prefers rank
 * first. Within equally preferred tiers, clusters that violate fewer Preferred constraints rank first. Scores are
 * computed and compared only among clusters that are equal in both respects.
 */
final class ClusterRanker {
    private ClusterRanker() {}

    /**
     * Groups the clusters by tier preference and by the number of violated Preferred constraints. Clusters are scored
     * only against the others in their group.
     */
    static Collection<List<FeasibleCluster>> groups(List<FeasibleCluster> feasible) {
        Map<List<Integer>, List<FeasibleCluster>> byRank = new HashMap<>();
        for (FeasibleCluster competitor : feasible) {
            byRank.computeIfAbsent(List.of(competitor.tierRank(), competitor.broken()), r -> new ArrayList<>())
                    .add(competitor);
        }
        return byRank.values();
    }

    static List<ScoredCluster> run(List<FeasibleCluster> feasible, QosSpec qos, Demand demand, RankingMethod method) {
        List<ScoredCluster> scored = new ArrayList<>(feasible.size());
        groups(feasible).forEach(group -> scored.addAll(group(group, qos, demand, method)));
        scored.sort(ScoredCluster.ORDER);
        return scored;
    }

    private static List<ScoredCluster> group(
            List<FeasibleCluster> group, QosSpec qos, Demand demand, RankingMethod method) {
        List<ClusterProfile> clusters =
                group.stream().map(FeasibleCluster::profile).toList();
        List<List<ObjectiveScore>> parts = new ArrayList<>(clusters.size());
        clusters.forEach(c -> parts.add(new ArrayList<>()));
        double[] byValues = new double[clusters.size()];
        for (Objective objective : ObjectiveCalculators.weighted(qos)) {
            ObjectiveCalculator model = ObjectiveCalculators.of(objective, qos);
            List<RawObjectiveValue> raws = model.of(clusters, demand);
            double[] values =
                    raws.stream().mapToDouble(RawObjectiveValue::comparable).toArray();
            double negligible = raws.stream()
                    .mapToDouble(RawObjectiveValue::negligible)
                    .filter(size -> size > 0)
                    .min()
                    .orElse(0);
            boolean higher = model.higherIsBetter();
            double[] normalized =
                    ScoreNormaliser.of(method.forObjective(higher, negligible), values, higher, qos.whenUnknown());
            double[] shares = ScoreNormaliser.of(
                    ScoreNormaliser.PROPORTIONAL.forObjective(higher, negligible), values, higher, qos.whenUnknown());
            double weight = qos.weight(objective);
            for (int i = 0; i < normalized.length; i++) {
                byValues[i] += weight * shares[i];
                parts.get(i).add(new ObjectiveScore(objective, model, weight, normalized[i], raws.get(i)));
            }
        }
        double[] totals = method.totals(
                parts.get(0).stream().mapToDouble(ObjectiveScore::weight).toArray(),
                parts.stream()
                        .map(row -> row.stream()
                                .mapToDouble(ObjectiveScore::normalized)
                                .toArray())
                        .toArray(double[][]::new));
        List<ScoredCluster> scored = new ArrayList<>(clusters.size());
        for (int i = 0; i < parts.size(); i++) {
            scored.add(ScoredCluster.of(group.get(i), parts.get(i), totals[i], byValues[i]));
        }
        return scored;
    }
}
