package io.qonnect.cli.page;

import static io.qonnect.cli.page.ResourceListing.column;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.QualifiedNames;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.ClusterNameList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Defines the items and columns of {@code qonnect top}. The amounts are requests, since agents do not measure what pods use. */
public final class UsageListings {
    /**
     * What the copies of an application request together.
     *
     * @param clusters the clusters that run a copy
     */
    public record AppUsage(
            AppKey application,
            int copies,
            long cpuMillis,
            long memoryBytes,
            List<String> clusters,
            @JsonIgnore boolean hasSites) {}

    public static final ResourceListing<AppUsage> APPS = ResourceListing.of(
            view -> view.decisionState().decisions().entrySet().stream()
                    .filter(decided -> !decided.getValue().deleted())
                    .sorted(Map.Entry.comparingByKey())
                    .map(decided -> usage(decided.getKey(), decided.getValue()))
                    .toList(),
            app -> QualifiedNames.application(app.application()),
            List.of(
                    column("APPLICATION", app -> DisplayFormatter.app(app.application())),
                    count("COPIES", AppUsage::copies),
                    cpu(AppUsage::cpuMillis),
                    memory(AppUsage::memoryBytes),
                    column(
                            "CLUSTERS",
                            app -> app.clusters().isEmpty()
                                    ? "-"
                                    : app.hasSites()
                                            ? ClusterNameList.of(app.clusters())
                                            : String.join(",", app.clusters()))));

    public static final ResourceListing<ClusterStatus> CLUSTERS = new ResourceListing<>(
            ClusterStatus::all,
            cluster -> QualifiedNames.cluster(cluster.cluster()),
            List.of(
                    column("CLUSTER", ClusterStatus::cluster),
                    count("COPIES", ClusterStatus::copies),
                    cpu(cluster -> cluster.capacity().requested().cpuMillis()),
                    share("CPU%", Resources::cpuMillis),
                    memory(cluster -> cluster.capacity().requested().memoryBytes()),
                    share("MEMORY%", Resources::memoryBytes),
                    ResourceListings.power(),
                    ResourceListings.fact("PRICE", false, "cost.node"),
                    ResourceListings.fact("CARBON", false, "carbon.intensity")),
            cluster -> List.of(cluster.reason() == null ? "-" : DisplayFormatter.plain(cluster.reason())),
            ClusterStatus::withoutLastReport);

    private UsageListings() {}

    private static AppUsage usage(AppKey application, Decision decision) {
        List<Copy> running =
                decision.copies().stream().filter(copy -> copy.state().runs()).toList();
        return new AppUsage(
                application,
                running.size(),
                running.stream().mapToLong(copy -> copy.request().cpuMillis()).sum(),
                running.stream().mapToLong(copy -> copy.request().memoryBytes()).sum(),
                running.stream().map(Copy::cluster).distinct().sorted().toList(),
                running.stream().anyMatch(copy -> copy.slot().isSite()));
    }

    private static <T> ResourceListing.Column<T> count(String title, Function<T, Integer> count) {
        return ResourceListing.<T>column(title, item -> count.apply(item).toString())
                .sortedBy(count::apply);
    }

    private static <T> ResourceListing.Column<T> cpu(Function<T, Long> millis) {
        return ResourceListing.<T>column("CPU", item -> millis.apply(item) + "m")
                .sortedBy(millis::apply);
    }

    private static <T> ResourceListing.Column<T> memory(Function<T, Long> bytes) {
        return ResourceListing.<T>column("MEMORY", item -> (bytes.apply(item) >> 20) + "Mi")
                .sortedBy(bytes::apply);
    }

    private static ResourceListing.Column<ClusterStatus> share(String title, Function<Resources, Long> resource) {
        Function<ClusterStatus, Optional<Double>> percent =
                cluster -> Optional.of(resource.apply(cluster.capacity().allocatable()))
                        .filter(all -> all > 0)
                        .map(all -> 100.0 * resource.apply(cluster.capacity().requested()) / all);
        return ResourceListing.<ClusterStatus>column(
                        title,
                        cluster -> percent.apply(cluster)
                                .map(value -> Math.round(value) + "%")
                                .orElse("-"))
                .sortedBy(cluster -> percent.apply(cluster).orElse(null));
    }
}
