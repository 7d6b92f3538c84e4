package io.qonnect.client.changes.input;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.reading.Reading;
import io.qonnect.qos.reading.ReadingSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns when a metric value given to {@code qonnect publish-reading} may not take effect, for example because a value
 * set with {@code set cluster} overrides it.
 */
public final class MetricReadingWarnings {

    private MetricReadingWarnings() {}

    /**
     * Returns the warnings.
     *
     * @param view has the clusters and their profiles; for the reading of a component, also the applications
     * @throws RequestFailed when the reading names a cluster that has not joined
     */
    public static List<Warning> of(Reading reading, FederationView view) {
        if (reading.isWithdrawal()) {
            return List.of();
        }
        String named = reading.subject().cluster();
        if (named != null && !view.clusters().containsKey(named)) {
            throw RequestFailed.refused(
                    "No cluster " + named + " has joined. Correct the name, or join the cluster first.");
        }
        ComponentKey component = reading.subject().component();
        if (component != null) {
            boolean exists = CurrentSpec.of(component.application(), view.wishes())
                    .flatMap(spec -> spec.component(component.component()))
                    .isPresent();
            return exists
                    ? List.of()
                    : List.of(WarningCode.READING_WITHOUT_COMPONENT.of(
                            DisplayFormatter.app(component.application()), component.component()));
        }
        List<ClusterProfile> clusters = view.profiles().values().stream()
                .filter(reading.subject()::matches)
                .toList();
        if (clusters.isEmpty() && reading.subject().selector() != null) {
            return List.of(WarningCode.READING_WITHOUT_CLUSTER.of());
        }
        if (!clusters.isEmpty() && clusters.stream().noneMatch(reading.subject()::reaches)) {
            return List.of(WarningCode.READING_WITHOUT_NODE.of());
        }
        List<Warning> warnings = new ArrayList<>(IgnoredInput.ofMetric(reading.metric(), view));
        List<String> declaring = clusters.stream()
                .filter(cluster -> isDeclared(reading, cluster))
                .map(ClusterProfile::cluster)
                .sorted()
                .toList();
        if (!declaring.isEmpty()) {
            warnings.add(IgnoredInput.hiddenReadings(reading.source(), reading.metric(), declaring));
        }
        clusters.stream()
                .filter(cluster -> !isDeclared(reading, cluster))
                .forEach(cluster -> fact(reading, cluster)
                        .flatMap(fact -> jump(reading, cluster.cluster(), fact))
                        .ifPresent(warnings::add));
        return warnings;
    }

    private static boolean isDeclared(Reading reading, ClusterProfile cluster) {
        return cluster.fact(reading.metric()).source().equals(FactConverter.DECLARED);
    }

    /** Returns the value that a reading is to replace; empty = its nodes have none. */
    private static Optional<Fact> fact(Reading reading, ClusterProfile cluster) {
        Map<String, String> nodes = reading.subject().nodes();
        Fact whole = cluster.fact(reading.metric());
        return nodes == null
                ? Optional.of(whole)
                : cluster.pools().stream()
                        .filter(pool -> pool.hasLabels(nodes))
                        .findFirst()
                        .map(pool -> pool.facts().get(reading.metric()));
    }

    private static Optional<Warning> jump(Reading reading, String cluster, Fact fact) {
        Double last = fact.value();
        if (reading.intervals().isEmpty() || last == null) {
            return Optional.empty();
        }
        ValueTrend trend = fact.course();
        boolean first = reading.measured()
                && trend != null
                && trend.unconfirmed() == null
                && fact.source().equals(reading.source())
                && fact.unit().equals(reading.unit());
        return first
                        && ReadingSeries.isJump(
                                reading.metric(),
                                last,
                                reading.intervals().get(0).value())
                ? Optional.of(WarningCode.READING_JUMPS.of(cluster))
                : Optional.empty();
    }
}
