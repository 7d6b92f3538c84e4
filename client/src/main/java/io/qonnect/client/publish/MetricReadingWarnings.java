package io.qonnect.client.publish;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.cluster.reading.FactConverter;
import io.qonnect.kb.reading.Reading;
import io.qonnect.qos.reading.ReadingSeries;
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
     * Returns the remarks, a sentence each.
     *
     * @throws RequestFailed when the reading names a cluster that has not joined
     */
    public static List<String> of(Reading reading, FederationView view) {
        String named = reading.subject().cluster();
        if (named != null && !view.clusters().containsKey(named) && !reading.isWithdrawal()) {
            throw RequestFailed.refused(
                    "No cluster " + named + " has joined. Correct the name, or join the cluster first.");
        }
        List<ClusterProfile> clusters = view.profiles().values().stream()
                .filter(reading.subject()::matches)
                .toList();
        if (clusters.isEmpty() && reading.subject().selector() != null) {
            return List.of("No cluster has these labels now.");
        }
        return clusters.stream()
                .flatMap(cluster ->
                        fact(reading, cluster).flatMap(fact -> warning(reading, cluster.cluster(), fact)).stream())
                .toList();
    }

    /** Returns the value that a reading is to replace; empty = its nodes have none. */
    private static Optional<Fact> fact(Reading reading, ClusterProfile cluster) {
        Map<String, String> nodes = reading.subject().nodes();
        Fact whole = cluster.fact(reading.metric());
        return nodes == null || whole.source().equals(FactConverter.DECLARED)
                ? Optional.of(whole)
                : cluster.pools().stream()
                        .filter(pool -> pool.hasLabels(nodes))
                        .findFirst()
                        .map(pool -> pool.facts().get(reading.metric()));
    }

    private static Optional<String> warning(Reading reading, String cluster, Fact fact) {
        Double last = fact.value();
        if (reading.intervals().isEmpty() || last == null) {
            return Optional.empty();
        }
        if (fact.source().equals("declared")) {
            return Optional.of("The declared " + reading.metric() + " of " + cluster
                    + " wins over readings. Take it back with " + reading.metric() + "= in set cluster.");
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
                ? Optional.of(
                        "It differs much from the last value of " + cluster
                                + ". If that was measured for the same subject, this one waits for a second measurement: publish it again, or with --calendar.")
                : Optional.empty();
    }
}
