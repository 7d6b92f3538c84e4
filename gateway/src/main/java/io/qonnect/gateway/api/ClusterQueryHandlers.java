package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.analysis.path.TimeGrid;
import io.qonnect.client.analysis.path.ValueCurve;
import io.qonnect.client.select.LabelSelector;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.SentSecretList;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.client.store.values.PastValues;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.qos.objective.AmountFormatter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that read clusters. Every user sees all clusters, and in them only the components that the user may view. */
final class ClusterQueryHandlers {
    private static final List<Metric> SUMMARY_METRICS =
            List.of(Metric.COST, Metric.ENERGY_PRICE, Metric.POWER, Metric.CARBON);

    /** The most steps of compared curves, which gives hourly values for a day and its forecast. */
    private static final int COMPARED_STEPS = 48;

    private static final Duration SHORTEST_CURVE = Duration.ofMinutes(10);

    private final GatewayModels models;

    /**
     * The summary of a cluster.
     *
     * @param region null = not known
     * @param reason why the cluster is not Ready; null = the cluster is Ready
     * @param components the number of copies in the cluster that the user may view
     * @param values price, power and carbon by metric, as far as they are known
     */
    record ClusterCard(
            String cluster,
            Tier tier,
            @Nullable String region,
            ClusterStatus.State state,
            @Nullable String reason,
            int components,
            ReservedShare reserved,
            Map<String, ShownValue> values,
            String label,
            @Nullable Instant silentSince) {}

    /** The shares of a cluster's CPU and memory that pods request, from 0 to 1. */
    record ReservedShare(double cpu, double memory) {}

    /** A cluster's metric value with its display text. */
    record ShownValue(
            double value,
            String unit,
            String text,
            FactState state,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean estimate) {}

    /** A cluster with all its metric values, their sources and their ages. */
    record ClusterDetail(ClusterStatus status, ClusterCard card) {}

    /** The past and forecast metric values of a cluster. */
    record Curves(List<ClusterMetricHistory.MetricCurve> curves) {}

    /**
     * One metric of all clusters over time.
     *
     * @param now the present among {@code times}
     * @param times Unix times in seconds; a value holds until the next time
     * @param clusters one value for each time, by cluster; null = not known. Clusters without a value in this unit are left out
     */
    record ComparedCurves(
            String metric, String unit, long now, List<Long> times, Map<String, List<@Nullable Double>> clusters) {}

    /** The names of all clusters, in order. */
    record ClusterNames(List<String> names) {}

    ClusterQueryHandlers(GatewayModels models) {
        this.models = models;
    }

    ApiReply list(ApiRequest request) {
        Predicate<Tier> tier = request.oneOf("tier", Tier.class);
        Predicate<ClusterStatus.State> state = request.oneOf("state", ClusterStatus.State.class);
        LabelSelector selector = request.labelSelector();
        Stream<ClusterStatus> found = models.present().read(present -> all(present, request.rights())).stream()
                .filter(one -> selector.matches(one.labels()))
                .filter(one ->
                        tier.test(one.tier()) && state.test(one.state()) && request.matchesSearch(one.cluster()));
        return ApiReply.json(sorter().page(request, found.map(ClusterQueryHandlers::card)));
    }

    ApiReply get(ApiRequest request) {
        String name = request.name("cluster");
        ClusterStatus status = models.present().read(present -> all(present, request.rights())).stream()
                .filter(one -> one.cluster().equals(name))
                .findFirst()
                .orElseThrow(() -> missing(name));
        return ApiReply.json(new ClusterDetail(status, card(status)));
    }

    ApiReply curves(ApiRequest request) {
        String name = request.name("cluster");
        Optional<ClusterProfile> profile = models.present().read(present -> {
            FederationView view = present.view();
            if (!view.clusters().containsKey(name) && !view.profiles().containsKey(name)) {
                throw missing(name);
            }
            return Optional.ofNullable(view.profiles().get(name));
        });
        return ApiReply.json(new Curves(
                profile.map(known -> models.past().curves(known, request.now())).orElse(List.of())));
    }

    ApiReply compare(ApiRequest request) {
        String metric = request.text("measure").orElse(Metric.CARBON.id());
        if (!Metric.isId(metric)) {
            throw request.invalidParameter("measure", "the id of a metric, such as energy.price");
        }
        Instant now = request.now();
        TimeGrid grid = TimeGrid.of(startOfCurves(request), now, COMPARED_STEPS);
        PastValues past = models.past().values(now);
        Map<String, ValueCurve> curves = ValueCurve.comparable(
                models
                        .present()
                        .read(present -> List.copyOf(present.view().profiles().values()))
                        .stream()
                        .filter(ClusterProfile::registered)
                        .collect(Collectors.toMap(
                                ClusterProfile::cluster,
                                profile -> ValueCurve.ofMetric(profile.at(now), metric, past, now))));
        Map<String, List<@Nullable Double>> values = new TreeMap<>();
        curves.forEach((cluster, curve) -> values.put(cluster, curve.at(grid)));
        String unit = curves.values().stream().findFirst().map(ValueCurve::unit).orElse("");
        return ApiReply.json(new ComparedCurves(metric, unit, now.getEpochSecond(), grid.times(), values));
    }

    /** Returns the parameter {@code since}, within the time for which values are kept. */
    static Instant startOfCurves(ApiRequest request) {
        Instant since = Collections.max(
                List.of(request.since(Duration.ofDays(1)), request.now().minus(ClusterMetricHistory.KEPT)));
        return Collections.min(List.of(since, request.now().minus(SHORTEST_CURVE)));
    }

    ApiReply names(ApiRequest request) {
        return ApiReply.json(new ClusterNames(models.present()
                .read(present ->
                        present.view().clusters().keySet().stream().sorted().toList())));
    }

    /** Lists the Secrets that a cluster was sent. The cluster may have been removed since. */
    ApiReply sentSecrets(ApiRequest request) {
        String name = request.name("cluster");
        return ApiReply.json(models.present().read(present -> {
            FederationView view = present.view();
            if (!view.registrations().containsKey(name)
                    && view.sentSecrets().sentTo(name).noneMatch(secret -> request.includes(secret.application()))) {
                throw missing(name);
            }
            return SentSecretList.of(view, name, request::includes);
        }));
    }

    static ApiError missing(String cluster) {
        return new ApiError(404, "There is no cluster " + cluster + ".");
    }

    /** Returns the status of all clusters, counting only the component copies that the user may view. */
    static List<ClusterStatus> all(CurrentFederationState state, Rights rights) {
        return ClusterStatus.all(state.view(), application -> rights.mayView(application.namespace()));
    }

    static ClusterCard card(ClusterStatus status) {
        Map<String, ShownValue> values = new LinkedHashMap<>();
        for (Metric metric : SUMMARY_METRICS) {
            Fact fact = status.facts().get(metric.id());
            Double value = fact == null ? null : fact.value();
            if (fact != null && value != null) {
                values.put(
                        metric.id(),
                        new ShownValue(
                                value,
                                fact.unit(),
                                AmountFormatter.text(value, fact.unit()),
                                fact.state(),
                                fact.isEstimate()));
            }
        }
        Resources all = status.capacity().allocatable();
        Resources requested = status.capacity().requested();
        return new ClusterCard(
                status.cluster(),
                status.tier(),
                status.region(),
                status.state(),
                status.reason(),
                status.copies(),
                new ReservedShare(
                        share(requested.cpuMillis(), all.cpuMillis()),
                        share(requested.memoryBytes(), all.memoryBytes())),
                values,
                status.label(),
                status.silentSince());
    }

    private static double share(long part, long whole) {
        return whole <= 0 ? 0 : Math.min(1, Math.round(1000.0 * part / whole) / 1000.0);
    }

    /** Returns the orders of the list. Values in different units, such as two currencies, are not mixed. */
    private static ListSorter<ClusterCard> sorter() {
        ListSorter<ClusterCard> sorter = new ListSorter<>(ClusterCard::cluster)
                .column("state", card -> card.state().name())
                .column("tier", card -> card.tier().name())
                .column("components", card -> ListSorter.numberKey(card.components()))
                .column("cpu", card -> ListSorter.numberKey(card.reserved().cpu()));
        SUMMARY_METRICS.forEach(metric -> sorter.column(metric.id(), card -> {
            ShownValue shown = card.values().get(metric.id());
            return shown == null ? null : shown.unit() + ListSorter.numberKey(shown.value());
        }));
        return sorter;
    }
}
