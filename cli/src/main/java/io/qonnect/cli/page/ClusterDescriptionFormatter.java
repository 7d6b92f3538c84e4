package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.ClaimStatus;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.VisibleDrainProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.NetworkView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Formats the output of {@code describe cluster}: state, metrics, components and events. */
public final class ClusterDescriptionFormatter {
    private static final Set<String> SHOWN_ELSEWHERE =
            Set.of("CLUSTER", "STATE", "WHY", "POWER", "PRICE", "BANDWIDTH", "CARBON", "LATENCY");

    private ClusterDescriptionFormatter() {}

    /** Returns the whole page; empty when the cluster does not exist. */
    public static Optional<String> text(FederationView view, String name, Instant now) {
        return ClusterStatus.all(view).stream()
                .filter(c -> c.cluster().equals(name))
                .findFirst()
                .map(cluster -> text(view, cluster, now));
    }

    private static String text(FederationView view, ClusterStatus cluster, Instant now) {
        String reason = cluster.reason();
        ClusterDrainStatus copies = ClusterDrainStatus.of(view, cluster.cluster());
        boolean leaving = cluster.state() == ClusterStatus.State.Draining;
        return new DescribePageBuilder(cluster.cluster() + ": " + cluster.state() + silence(cluster)
                        + (reason == null ? "." : ". " + DisplayFormatter.plain(reason)))
                .section("Cluster", overview(cluster))
                .section("Facts", ClusterMetricsFormatter.lines(cluster, now))
                .section("Node pools", NodePoolsFormatter.lines(cluster))
                .section("Connections", connections(view, cluster.cluster()))
                .section(
                        "Copies",
                        leaving
                                ? VisibleDrainProgress.of(view, cluster.cluster())
                                        .sentences()
                                : copies.lines())
                .section(
                        "Expiring PVCs",
                        ResourceListings.claimLines(ClaimStatus.expiring(view).stream()
                                .filter(claim -> claim.cluster().equals(cluster.cluster()))
                                .toList()))
                .events(view, e -> cluster.cluster().equals(e.cluster()))
                .text();
    }

    /** Returns one row for each column of the wide cluster listing, except for the columns that other sections show. */
    private static List<String> overview(ClusterStatus cluster) {
        List<String> titles = ResourceListings.CLUSTERS.titles(true);
        List<String> cells = ResourceListings.CLUSTERS.lines(cluster, true).get(0);
        Table table = new Table(List.of("", ""));
        for (int i = 0; i < titles.size(); i++) {
            if (!SHOWN_ELSEWHERE.contains(titles.get(i))) {
                table.row(List.of(titles.get(i), cells.get(i)));
            }
        }
        cluster.labels()
                .forEach((label, value) -> table.row(List.of("LABEL", DisplayFormatter.plain(label + "=" + value))));
        return table.rowsOnly().lines().toList();
    }

    private static List<String> connections(FederationView view, String cluster) {
        Connectivity declared = ClusterNetwork.unknown(cluster)
                .with(view.clusters().get(cluster))
                .connectivity();
        List<NetworkReport.Connection> measured =
                view.network().report(cluster).map(NetworkReport::connections).orElse(List.of());
        if (declared.equals(Connectivity.NONE)
                && measured.stream().noneMatch(one -> one.peer().namedByApplication())) {
            return List.of();
        }
        Table table = new Table(List.of("", ""));
        table.row(List.of("driver", declared.effectiveDriver().id()));
        Optional.ofNullable(declared.network())
                .ifPresent(network -> table.row(List.of("network", DisplayFormatter.plain(network))));
        Optional.ofNullable(declared.expose()).ifPresent(expose -> table.row(List.of("expose", expose.id())));
        LoadBalancerSettings balancer = declared.loadBalancerOrNone();
        if (!balancer.sourceRanges().isEmpty()) {
            table.row(List.of("source ranges", DisplayFormatter.plain(String.join(", ", balancer.sourceRanges()))));
        }
        Optional.ofNullable(balancer.className())
                .ifPresent(name -> table.row(List.of("class", DisplayFormatter.plain(name))));
        balancer.annotations()
                .forEach((key, value) -> table.row(List.of("annotation", DisplayFormatter.plain(key + "=" + value))));
        declared.distances()
                .forEach((to, time) -> table.row(
                        List.of("to " + DisplayFormatter.plain(to), DisplayFormatter.plain(time) + ", declared")));
        measured.forEach(one -> table.row(List.of(
                "to " + DisplayFormatter.plain(one.peer().cluster()),
                NetworkView.result(one) + ", by "
                        + DisplayFormatter.plain(one.peer().way()))));
        return table.rowsOnly().lines().toList();
    }

    private static String silence(ClusterStatus cluster) {
        Instant since = cluster.silentSince();
        return since == null
                ? ""
                : " (" + cluster.label().toLowerCase(Locale.ROOT) + "; last sign of life at "
                        + since.truncatedTo(ChronoUnit.SECONDS) + ")";
    }
}
