package io.qonnect.client.status.risk;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.qos.explain.IdleWeightFinder;
import io.qonnect.qos.explain.MetricNames;
import io.qonnect.qos.objective.ObjectiveCalculators;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Says which valid input has no effect in a federation as it is now, with what would give it one. */
public final class IgnoredInput {
    private static final int MAX_NAMED = 5;
    private static final Set<Objective> DEFAULT_OBJECTIVES =
            Set.of(Objective.energy, Objective.cost, Objective.performance);

    private IgnoredInput() {}

    /**
     * Returns the weights, limits, cluster names and labels of an application that have no effect.
     *
     * @param view has the clusters and their profiles; without them nothing is said
     */
    public static List<Warning> ofApplication(ApplicationSpec spec, FederationView view) {
        List<Warning> warnings = new ArrayList<>();
        if (!hasDefaultWeights(spec.qos())) {
            IdleWeightFinder.find(spec, view.profiles().values())
                    .forEach(idle -> warnings.add(idle.missingMetric()
                            .map(metric -> WarningCode.WEIGHT_WITHOUT_VALUES.of(idle.objective(), metric))
                            .orElseGet(() -> WarningCode.WEIGHT_OF_EQUAL_VALUES.of(idle.objective()))));
        }
        warnings.addAll(idleLimits(spec.qos(), view));
        Set<String> named = new TreeSet<>();
        for (ComponentSpec component : spec.components()) {
            ClusterAffinity written = component.affinity().asWritten();
            named.addAll(written.clusterNames());
            named.addAll(written.exclude());
        }
        warnings.addAll(unknownClusters("clusterAffinity", named, view));
        warnings.addAll(SpreadFitWarnings.of(spec, view));
        return warnings;
    }

    /** Whether the weights are those of a document that names none, so that its author has asked for nothing. */
    private static boolean hasDefaultWeights(QosSpec qos) {
        List<Objective> weighted = ObjectiveCalculators.weighted(qos);
        return Set.copyOf(weighted).equals(DEFAULT_OBJECTIVES)
                && weighted.stream().map(qos::weight).distinct().count() == 1;
    }

    /** Returns the Preferred limits that every cluster breaks alike, because none has the value. */
    private static List<Warning> idleLimits(QosSpec qos, FederationView view) {
        List<ClusterProfile> ready =
                view.profiles().values().stream().filter(ClusterProfile::ready).toList();
        return qos.constraints().stream()
                .filter(Constraint::preferred)
                .map(Constraint::metric)
                .distinct()
                .filter(metric -> !ready.isEmpty() && ready.stream().noneMatch(cluster -> has(cluster, metric)))
                .map(WarningCode.LIMIT_WITHOUT_VALUES::of)
                .toList();
    }

    private static boolean has(ClusterProfile cluster, String metric) {
        return cluster.fact(metric).value() != null
                || cluster.pools().stream().anyMatch(pool -> pool.facts().containsKey(metric));
    }

    /**
     * Returns what a change of a cluster's declaration ignores or hides.
     *
     * @param view has the clusters and their profiles
     */
    public static List<Warning> ofDeclaration(
            ClusterRegistration before, ClusterRegistration after, FederationView view) {
        List<Warning> warnings = new ArrayList<>();
        Set<String> distant =
                new TreeSet<>(after.connectivityOrNone().distances().keySet());
        distant.removeAll(before.connectivityOrNone().distances().keySet());
        warnings.addAll(unknownClusters("A distance", distant, view));
        ClusterProfile profile = view.profiles().get(after.name());
        new TreeMap<>(after.facts()).forEach((metric, value) -> {
            if (value.equals(before.facts().get(metric))) {
                return;
            }
            warnings.addAll(ofMetric(metric, view));
            Stream.ofNullable(profile)
                    .map(known -> known.fact(metric))
                    .flatMap(fact -> Stream.concat(Stream.of(fact), Stream.ofNullable(fact.hidden())))
                    .filter(Fact::isReading)
                    .forEach(reading -> warnings.add(hiddenReadings(reading.source(), metric, List.of(after.name()))));
        });
        return warnings;
    }

    /** Says that a metric is the price of traffic to a place that does not exist; empty = it is not. */
    public static List<Warning> ofMetric(String metric, FederationView view) {
        String prefix = Metric.EGRESS.id() + ".";
        if (!metric.startsWith(prefix)) {
            return List.of();
        }
        String place = metric.substring(prefix.length());
        boolean exists = view.clusters().containsKey(place)
                || view.profiles().values().stream().anyMatch(cluster -> place.equalsIgnoreCase(cluster.region()));
        return exists || view.clusters().isEmpty() ? List.of() : List.of(WarningCode.PLACE_UNKNOWN.of(metric, place));
    }

    /** Returns the readings of a cluster that its declared values hide. */
    public static List<Warning> ofValues(String cluster, Map<String, Fact> facts) {
        List<Warning> warnings = new ArrayList<>();
        new TreeMap<>(facts)
                .forEach((metric, fact) -> hiddenReading(fact)
                        .ifPresent(
                                reading -> warnings.add(hiddenReadings(reading.source(), metric, List.of(cluster)))));
        return warnings;
    }

    /** Returns the reading that a declared value hides; empty = there is none, or the value is not declared. */
    public static Optional<Fact> hiddenReading(Fact fact) {
        return Optional.ofNullable(fact.hidden())
                .filter(reading -> fact.source().equals(FactConverter.DECLARED));
    }

    /** Says that a source's readings of a metric are ignored in some clusters, and how to have them used. */
    public static Warning hiddenReadings(String source, String metric, List<String> clusters) {
        boolean one = clusters.size() == 1;
        return WarningCode.READINGS_HIDDEN.of(
                MetricNames.of(metric),
                source,
                DisplayFormatter.firstNames(clusters),
                SuggestedCommandFormatter.programName(),
                one ? clusters.get(0) : "NAME",
                metric);
    }

    private static List<Warning> unknownClusters(String where, Collection<String> names, FederationView view) {
        Set<String> joined = view.clusters().keySet();
        return names.stream()
                .filter(name -> !joined.isEmpty() && !joined.contains(name))
                .limit(MAX_NAMED)
                .map(name -> WarningCode.CLUSTER_UNKNOWN.of(
                        where,
                        SafeText.plain(name),
                        DidYouMean.nearest(name, joined).orElse("")))
                .toList();
    }
}
