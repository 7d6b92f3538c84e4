package io.qonnect.cli.page;

import static io.qonnect.cli.page.ResourceListing.column;
import static io.qonnect.cli.page.ResourceListing.wide;

import io.qonnect.admission.tenant.QuotaResource;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.LeadStatus;
import io.qonnect.client.status.TenantStatus;
import io.qonnect.client.status.component.ClaimStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.status.sources.SourceLister;
import io.qonnect.client.status.sources.SourceStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.QualifiedNames;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.text.Phrases;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Defines the items and columns that {@code qonnect get} lists for each kind. */
public final class ResourceListings {
    /** The number of clusters that the table names for a source; JSON has them all. */
    private static final int MAX_REACHED = 4;

    public static final ResourceListing<AppStatus> APPS = new ResourceListing<>(
            AppStatus::all,
            a -> QualifiedNames.application(a.application()),
            List.of(
                    column("APPLICATION", a -> DisplayFormatter.app(a.application())),
                    column("GENERATION", a -> a.generation() < 0 ? "-" : Long.toString(a.generation())),
                    column("STATE", a -> a.state().name()),
                    column("SERVING", a -> a.serving() + "/" + a.components()),
                    column("WISH", AppStatus::weightsText),
                    wide("ALGORITHM", a -> orDash(a.algorithm())),
                    wide("DECISION", a -> orDash(a.stamp())),
                    wide("DECIDED", a -> orDash(a.decidedAt())),
                    wide("CLUSTERS", ResourceListings::clusters),
                    column("HEALTH", a -> a.health().label()),
                    column("ACTIVITY", a -> HealthFormatter.cell(a.activity())),
                    wide("WHY", a -> orDash(String.join("; ", a.reasons())))),
            a -> List.of(orDash(String.join("; ", a.reasons()))),
            UnaryOperator.identity());

    public static final ResourceListing<ComponentStatus> COMPONENTS = new ResourceListing<>(
            view -> AppStatus.keys(view).stream()
                    .flatMap(key -> ComponentStatus.of(view, key).stream())
                    .toList(),
            c -> QualifiedNames.component(c.application(), c.component()),
            List.of(
                    column("APPLICATION", c -> DisplayFormatter.app(c.application())),
                    column("COMPONENT", ComponentStatus::component),
                    column("STATE", c -> c.state().name()),
                    copies("CLUSTER", false, ComponentRow::cluster),
                    copies("COPY", false, ComponentRow::copy),
                    copies("READY", false, ComponentRow::ready),
                    copies("GENERATION", false, ComponentRow::generation),
                    copies("STAMP", true, ComponentRow::stamp),
                    column("HEALTH", c -> c.health().label()),
                    column("ACTIVITY", c -> HealthFormatter.cell(c.activity())),
                    copies("WHY", true, ComponentRow::why)),
            c -> ComponentRow.of(c).stream().map(ComponentRow::problem).toList(),
            c -> c.hasSites() ? c.abridged(0, Optional.empty()) : c);

    public static final ResourceListing<ClusterStatus> CLUSTERS = new ResourceListing<>(
            ClusterStatus::all,
            c -> QualifiedNames.cluster(c.cluster()),
            List.of(
                    column("CLUSTER", ClusterStatus::cluster),
                    column("TIER", c -> c.tier().name()),
                    column("STATE", c -> c.state().name()),
                    column("COPIES", c -> Integer.toString(c.copies())),
                    ResourceListing.<ClusterStatus>column(
                                    "FREE CPU",
                                    c -> number(c.capacity().free().cpuMillis() / 1000.0) + " of "
                                            + number(c.capacity().allocatable().cpuMillis() / 1000.0))
                            .sortedBy(c -> c.capacity().free().cpuMillis()),
                    power(),
                    fact("PRICE", false, "cost.node"),
                    ResourceListing.<ClusterStatus>wide(
                                    "FREE MEMORY",
                                    c -> gib(c.capacity().free().memoryBytes()) + " of "
                                            + gib(c.capacity().allocatable().memoryBytes()))
                            .sortedBy(c -> c.capacity().free().memoryBytes()),
                    fact("BANDWIDTH", true, "network.bandwidth"),
                    fact("CARBON", true, "carbon.intensity"),
                    fact("LATENCY", true, "network.latency"),
                    wide(
                            "NODES",
                            c -> c.capacity().nodes() + growth(c.capacity().growth())),
                    wide("REGION", c -> orDash(c.region())),
                    wide("GATEWAY", c -> orDash(c.gatewayAddress())),
                    wide("LAST REPORT", c -> orDash(c.lastReport())),
                    column("HEALTH", HealthFormatter::cell),
                    wide("WHY", c -> orDash(c.reason()))),
            c -> List.of(orDash(c.reason())),
            ClusterStatus::withoutLastReport);

    public static final ResourceListing<TenantStatus> TENANTS = ResourceListing.of(
            TenantStatus::all,
            t -> "tenant/" + t.tenant().namespace(),
            List.of(
                    column("TENANT", t -> t.tenant().namespace()),
                    quota("COMPONENTS", QuotaResource.Components),
                    quota("CPU", QuotaResource.Cpu),
                    quota("MEMORY", QuotaResource.Memory),
                    column(
                            "CLUSTERS",
                            t -> t.tenant().clusters().isEmpty()
                                    ? "all"
                                    : String.join(",", t.tenant().clusters())),
                    column("HOSTS", t -> orDash(String.join(",", t.tenant().hosts()))),
                    wide("KINDS", t -> orDash(String.join(",", t.tenant().kinds()))),
                    quota("STORAGE", QuotaResource.Storage),
                    column("ENFORCED", t -> t.tenant().quota().enforced() ? "yes" : "no"),
                    column("LIMITS", t -> t.tenant().inherited() ? "default" : "own"),
                    wide(
                            "ALLOWED",
                            t -> orDash(t.tenant().allow().entrySet().stream()
                                    .map(list -> list.getKey() + "=" + String.join(",", list.getValue()))
                                    .collect(Collectors.joining(" ")))),
                    wide("OWNER", t -> orDash(t.tenant().owner()))));

    public static final ResourceListing<ClaimStatus> CLAIMS = ResourceListing.of(
            ClaimStatus::all,
            c -> "claim/" + c.application() + "/" + c.cluster() + "/" + DisplayFormatter.plain(c.claim()),
            List.of(
                    column("APPLICATION", c -> DisplayFormatter.app(c.application())),
                    column("CLAIM", c -> orDash(c.claim())),
                    column("CLUSTER", ClaimStatus::cluster),
                    column("STATE", c -> c.state().name()),
                    column("USED BY", c -> orDash(String.join(",", c.components()))),
                    column("POLICY", c -> orDash(c.policy())),
                    column(
                            "EXPIRES",
                            c -> orDash(c.expires() == null ? null : c.expires().truncatedTo(ChronoUnit.SECONDS)))));

    private ResourceListings() {}

    /** Returns the table of claims for a page of {@code describe}; empty = there are no claims. */
    static List<String> claimLines(List<ClaimStatus> claims) {
        return claims.isEmpty()
                ? List.of()
                : CLAIMS.table(claims, false).text().lines().toList();
    }

    static ResourceListing.Column<ClusterStatus> power() {
        return ResourceListing.column("POWER", ClusterStatus::power)
                .sortedBy(c -> value(c, Metric.POWER.id())
                        .or(() -> value(c, Metric.IDLE_POWER.id()))
                        .orElse(null));
    }

    static ResourceListing.Column<ClusterStatus> fact(String title, boolean wide, String metric) {
        return new ResourceListing.Column<>(
                title, wide, c -> List.of(c.fact(metric)), c -> value(c, metric).orElse(null));
    }

    private static Optional<Double> value(ClusterStatus cluster, String metric) {
        return Optional.ofNullable(cluster.facts().get(metric))
                .filter(fact -> fact.state() != FactState.Unknown)
                .map(Fact::value);
    }

    private static ResourceListing.Column<TenantStatus> quota(String title, QuotaResource resource) {
        return ResourceListing.<TenantStatus>column(title, t -> share(t, resource))
                .sortedBy(t -> resource.amount(t.used()));
    }

    /** Returns use and limit. The default tenant has no use of its own, and its limit holds for each namespace. */
    private static String share(TenantStatus status, QuotaResource resource) {
        Optional<String> limit = resource.limit(status.tenant()).map(resource::text);
        return status.tenant().namespace().equals(Tenant.DEFAULT)
                ? limit.map(text -> text + " each").orElse("-")
                : resource.text(resource.amount(status.used()))
                        + limit.map(text -> " of " + text).orElse("");
    }

    /**
     * Returns the listing of present and former leads.
     *
     * @param leaseEpoch returns the epoch of the lead that holds the lease, see {@link LeadStatus#all}
     */
    public static ResourceListing<LeadStatus> leads(Function<FederationView, @Nullable Long> leaseEpoch) {
        return ResourceListing.of(
                view -> LeadStatus.all(view, leaseEpoch.apply(view)),
                l -> QualifiedNames.lead(l.lead()),
                List.of(
                        column("LEAD", LeadStatus::lead),
                        column("STATE", l -> l.state().name()),
                        column("EPOCH", l -> Long.toString(l.epoch())),
                        column("SINCE", l -> orDash(l.since())),
                        column("DECISIONS", l -> Long.toString(l.decisions())),
                        wide("LAST DECISION", l -> orDash(l.last()))));
    }

    private static ResourceListing.Column<ComponentStatus> copies(
            String title, boolean wide, Function<ComponentRow, String> cell) {
        return new ResourceListing.Column<>(
                title, wide, c -> ComponentRow.of(c).stream().map(cell).toList(), null);
    }

    /** Returns the cluster of each component. Those of a spread component are joined by a plus, and sites are counted. */
    private static String clusters(AppStatus app) {
        return app.clusters().entrySet().stream()
                .map(one -> {
                    SpreadStatus spread = app.spread().get(one.getKey());
                    if (spread != null && spread.sites()) {
                        return DisplayFormatter.count(spread.wanted(), "site");
                    }
                    return spread == null || spread.clusters().isEmpty()
                            ? one.getValue()
                            : String.join("+", spread.clusters());
                })
                .collect(Collectors.joining(","));
    }

    private static String orDash(@Nullable Object value) {
        return value == null || value.toString().isEmpty() ? "-" : DisplayFormatter.plain(value.toString());
    }

    /** Describes the capacity that further nodes may add; empty = the cluster does not autoscale. */
    private static String growth(@Nullable ElasticCapacity growth) {
        if (growth == null) {
            return "";
        }
        return growth.equals(ElasticCapacity.NONE)
                ? ", no more may be added"
                : ", may add " + number(growth.cpuMillis() / 1000.0) + " cores and " + gib(growth.memoryBytes());
    }

    private static String gib(long bytes) {
        return String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.1f", value).replaceFirst("\\.0$", "");
    }

    /** Returns the listing of the sources that have published these readings. */
    public static ResourceListing<SourceStatus> sources(LatestReadings readings, Clock clock) {
        return new ResourceListing<>(
                view -> SourceLister.list(view, readings.all(clock.instant()), clock.instant()),
                s -> "source/" + s.source(),
                List.of(
                        column("SOURCE", SourceStatus::source),
                        column("STATE", s -> s.state().name()),
                        column(
                                "REACHES",
                                s -> s.reached().isEmpty()
                                        ? "nothing"
                                        : s.reached().size() > MAX_REACHED
                                                ? String.join(",", s.reached().subList(0, MAX_REACHED)) + ",+"
                                                        + (s.reached().size() - MAX_REACHED)
                                                : String.join(",", s.reached())),
                        ResourceListing.<SourceStatus>column(
                                        "AGE",
                                        s -> s.lastAt() == null
                                                ? "-"
                                                : DisplayFormatter.span(Duration.between(s.lastAt(), clock.instant())))
                                .sortedBy(s ->
                                        s.lastAt() == null ? null : -s.lastAt().toEpochMilli()),
                        column(
                                "LAST VALUE",
                                s -> DisplayFormatter.plain(Objects.requireNonNullElse(s.lastValue(), "-"))),
                        wide("METRICS", s -> orDash(String.join(",", s.metrics()))),
                        wide("REASON", ResourceListings::reason)),
                s -> List.of(reason(s)),
                SourceStatus::withoutVolatileFields);
    }

    private static String reason(SourceStatus source) {
        String unmatched =
                source.unmatched().isEmpty() ? "" : "Nothing matches " + Phrases.firstOf(source.unmatched(), 1) + ". ";
        return orDash(DisplayFormatter.plain(unmatched
                        + Stream.concat(Stream.ofNullable(source.problem()), source.ignored().stream())
                                .collect(Collectors.joining(" ")))
                .strip());
    }
}
