package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.CostSheet;
import io.qonnect.kb.score.EgressPrices;
import io.qonnect.qos.objective.ObjectiveCalculator;
import io.qonnect.qos.objective.ObjectiveCalculators;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import io.qonnect.qos.traffic.TrafficFlow;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the {@link CostSheet} of an application, from the rankings of its components. */
final class CostSheetBuilder {
    /** Most clusters of connected components that a component's scores must list. */
    private static final int MAX_PARTNER_CLUSTERS = 8;

    private static final MathContext DIGITS = new MathContext(6);

    private final ScoreRequest request;
    private final Map<String, Set<String>> partners = new HashMap<>();
    private final Map<String, List<Candidate>> candidates = new HashMap<>();

    /** A listed candidate, with the cost of the component's own pods, which only {@code Proportional} ranks by. */
    private record Candidate(ScoredCluster scored, ObjectiveScore cost) {}

    /** Creates a builder that ignores its input if traffic cannot have a price for the application. */
    CostSheetBuilder(ScoreRequest request) {
        this.request = request;
        if (TrafficFlow.mayCount(request.spec()) && request.profiles().stream().anyMatch(EgressPrices::areStated)) {
            request.spec()
                    .components()
                    .forEach(caller -> caller.connectivity().forEach(call -> {
                        partners.computeIfAbsent(caller.name(), none -> new TreeSet<>())
                                .add(call.target());
                        partners.computeIfAbsent(call.target(), none -> new TreeSet<>())
                                .add(caller.name());
                    }));
        }
    }

    /** Returns the clusters that a component's scores must list, so that the component can join those it is connected with. */
    Set<String> listedFor(String component) {
        if (!partners.containsKey(component) || request.profiles().size() <= ScoreSheetTruncator.CANDIDATES) {
            return request.listedFor(component);
        }
        Set<String> listed = new HashSet<>(request.listedFor(component));
        partners.get(component).stream()
                .flatMap(partner -> request.chosenFor(partner).stream().sorted())
                .distinct()
                .limit(MAX_PARTNER_CLUSTERS)
                .forEach(listed::add);
        return listed;
    }

    void add(ComponentSpec component, FeasibilityResult selection, List<ScoredCluster> ranked, ComponentScores scores) {
        if (!partners.containsKey(component.name())) {
            return;
        }
        List<ClusterProfile> profiles = selection.feasible().stream()
                .map(FeasibilityResult.FeasibleCluster::profile)
                .toList();
        ObjectiveCalculator model =
                ObjectiveCalculators.of(Objective.cost, request.spec().qos());
        List<RawObjectiveValue> values =
                model.of(profiles, request.demandOf(component).comparedBy(RankingAlgorithm.Proportional));
        Map<String, RawObjectiveValue> byCluster = new HashMap<>();
        profiles.forEach(profile -> byCluster.put(profile.cluster(), values.get(byCluster.size())));
        Set<String> listed =
                scores.candidates().stream().map(CandidateCluster::cluster).collect(Collectors.toSet());
        candidates.put(
                component.name(),
                ranked.stream()
                        .filter(scored -> listed.contains(scored.cluster()))
                        .map(scored -> new Candidate(
                                scored,
                                new ObjectiveScore(
                                        Objective.cost,
                                        model,
                                        1,
                                        0,
                                        Objects.requireNonNull(byCluster.get(scored.cluster())))))
                        .toList());
    }

    /** Returns the sheet; null = none of the application's candidates prices traffic. */
    @Nullable
    CostSheet build() {
        if (candidates.isEmpty()) {
            return null;
        }
        Set<String> clusters = new HashSet<>();
        candidates
                .values()
                .forEach(all ->
                        all.forEach(candidate -> clusters.add(candidate.scored().cluster())));
        clusters.addAll(request.chosenClusters());
        Map<String, EgressPrices> egress = request.profiles().stream()
                .filter(profile -> clusters.contains(profile.cluster()))
                .collect(Collectors.toMap(ClusterProfile::cluster, EgressPrices::of));
        Optional<String> ofTraffic = mostFrequent(egress.values().stream()
                .flatMap(cluster -> cluster.prices().values().stream())
                .map(EgressPrices.Price::currency));
        if (ofTraffic.isEmpty()) {
            return null;
        }
        String currency = mostFrequent(candidates.values().stream()
                        .flatMap(List::stream)
                        .map(candidate -> candidate.cost().raw())
                        .filter(raw -> !Double.isNaN(raw.comparable()))
                        .map(raw -> PriceUnitParser.currency(raw.unit())))
                .orElseGet(ofTraffic::get);
        Map<String, CostSheet.ComponentCosts> components = new HashMap<>();
        candidates.forEach((component, all) -> components.put(component, costs(component, all, currency)));
        return new CostSheet(currency, egress, components);
    }

    private static Optional<String> mostFrequent(Stream<String> currencies) {
        return currencies
                .collect(Collectors.groupingBy(currency -> currency, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private CostSheet.ComponentCosts costs(String component, List<Candidate> all, String currency) {
        Candidate present = all.stream()
                .filter(candidate -> request.presentOf(component)
                        .equals(Set.of(candidate.scored().cluster())))
                .findFirst()
                .orElse(null);
        SureGainCalculator gains =
                new SureGainCalculator(request.timing().now(), request.timing().moveTime(component));
        Map<String, CostSheet.ClusterCost> clusters = new HashMap<>();
        for (Candidate candidate : all) {
            List<ObjectiveScore> parts = candidate.scored().parts();
            double points = 0;
            double saving = 0;
            double gain = 0;
            for (int i = 0; i < parts.size(); i++) {
                ObjectiveScore part = parts.get(i);
                boolean isCost = part.objective().equals(Objective.cost);
                points += isCost ? 0 : part.weight() * part.normalized();
                if (present == null || present.equals(candidate)) {
                    continue;
                }
                if (isCost && isKnown(candidate, currency) && isKnown(present, currency)) {
                    saving = gains.difference(candidate.cost(), present.cost());
                } else {
                    gain += part.weight()
                            * gains.advantage(part, present.scored().parts().get(i));
                }
            }
            clusters.put(
                    candidate.scored().cluster(),
                    new CostSheet.ClusterCost(
                            isKnown(candidate, currency)
                                    ? round(candidate.cost().raw().comparable())
                                    : null,
                            round(points),
                            round(saving),
                            round(gain)));
        }
        return new CostSheet.ComponentCosts(
                present == null ? "" : present.scored().cluster(), clusters);
    }

    private static boolean isKnown(Candidate candidate, String currency) {
        RawObjectiveValue raw = candidate.cost().raw();
        return Double.isFinite(raw.comparable())
                && PriceUnitParser.currency(raw.unit()).equals(currency);
    }

    private static double round(double value) {
        return BigDecimal.valueOf(value).round(DIGITS).doubleValue();
    }
}
