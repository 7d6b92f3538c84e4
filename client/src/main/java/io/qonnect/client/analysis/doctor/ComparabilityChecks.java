package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.qos.charge.ChargeCalculator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the prices and carbon intensities of the clusters can be compared with each other. */
final class ComparabilityChecks {
    private ComparabilityChecks() {}

    static List<Finding> of(FederationView view) {
        List<ClusterProfile> clusters = view.profiles().values().stream()
                .filter(ClusterProfile::registered)
                .toList();
        return Stream.of(nodePrices(clusters), currencies(clusters), carbonKinds(clusters))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> nodePrices(List<ClusterProfile> clusters) {
        List<String> unpriced = clusters.stream()
                .filter(cluster -> cluster.capacity().nodes() > 0
                        && !hasNodePrice(cluster)
                        && Billing.of(cluster) != Billing.Owned)
                .map(ClusterProfile::cluster)
                .toList();
        return clusters.stream()
                .filter(cluster -> !unpriced.isEmpty() && hasNodePrice(cluster))
                .findFirst()
                .map(priced -> Finding.warning(
                                Area.signals,
                                "There is no node price for " + SourceChecks.some(unpriced) + ", while "
                                        + priced.cluster()
                                        + " has one. So the cost there is unknown, and no component moves there for its cost.",
                                "Publish or declare cost.node. If the nodes are yours and cost only their electricity, say billing=owned in set cluster.",
                                RunbookEntry.VALUES_NOT_COMPARABLE)
                        .withSubjects(Subject.clusters(unpriced)));
    }

    private static boolean hasNodePrice(ClusterProfile cluster) {
        return values(cluster)
                .anyMatch(value -> value.getKey().equals(Metric.COST.id())
                        || value.getKey().equals(Metric.CORE_COST.id()));
    }

    /** Returns the known values of a cluster and of its node pools, each with its metric. */
    private static Stream<Map.Entry<String, Fact>> values(ClusterProfile cluster) {
        return Stream.concat(
                        Stream.of(cluster.facts()), cluster.pools().stream().map(NodePool::facts))
                .flatMap(facts -> facts.entrySet().stream())
                .filter(value -> value.getValue().value() != null);
    }

    private static Optional<Finding> currencies(List<ClusterProfile> clusters) {
        Map<String, String> currencies = new TreeMap<>();
        for (ClusterProfile cluster : clusters) {
            values(cluster)
                    .filter(value -> value.getKey().equals(Metric.ENERGY_PRICE.id())
                            ? ChargeCalculator.paysForElectricity(cluster)
                            : !FactConverter.isRate(value.getKey())
                                    && Metric.byId(value.getKey())
                                            .filter(Metric::isMoney)
                                            .isPresent())
                    .forEach(value -> currencies.putIfAbsent(
                            PriceUnitParser.currency(value.getValue().unit()), cluster.cluster()));
        }
        return mixed(currencies)
                .map(all -> Finding.warning(
                                Area.signals,
                                "Prices are in " + all + ", and are not compared with each other.",
                                "Declare a rate for the clusters with the other currency, such as rate=\"0.92 EUR/USD\" in set cluster.",
                                RunbookEntry.VALUES_NOT_COMPARABLE)
                        .withSubjects(Subject.clusters(
                                currencies.values().stream().distinct().toList())));
    }

    private static Optional<Finding> carbonKinds(List<ClusterProfile> clusters) {
        Map<String, String> kinds = new TreeMap<>();
        Map<String, String> examples = new TreeMap<>();
        clusters.stream()
                .filter(cluster -> cluster.fact(Metric.CARBON).value() != null)
                .forEach(cluster -> CarbonKind.of(cluster).ifPresent(kind -> {
                    examples.putIfAbsent(kind.id(), cluster.cluster());
                    kinds.putIfAbsent(
                            kind.id(),
                            cluster.cluster() + (cluster.fact(Metric.CARBON).isEstimate() ? ", estimated" : ""));
                }));
        return mixed(kinds)
                .map(all -> Finding.warning(
                                Area.signals,
                                "Carbon intensities are of unlike kinds: " + all + ". "
                                        + (kinds.containsKey(CarbonKind.Marginal.id())
                                                ? "Marginal values are not compared with averages."
                                                : "They are compared, but a direct value makes its cluster look cleaner."),
                                "Take one kind for all clusters, for example with `emissionFactorType: direct` in the source electricity-maps.",
                                RunbookEntry.VALUES_NOT_COMPARABLE)
                        .withSubjects(Subject.clusters(examples.values())));
    }

    /** Names each currency or kind with a cluster that has it; empty = there is at most one. */
    private static Optional<String> mixed(Map<String, String> examples) {
        return examples.size() < 2
                ? Optional.empty()
                : Optional.of(examples.entrySet().stream()
                        .map(one -> one.getKey() + " (" + one.getValue() + ")")
                        .collect(Collectors.joining(" and ")));
    }
}
