package io.qonnect.client.changes.dryrun;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import io.qonnect.kb.topic.Topics;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a federation that a dry run needs. The state is immutable, so a dry run can continue while the
 * underlying view changes.
 *
 * @param situation the clusters, accepted applications and current placement decisions
 * @param tenants the newest record of each key of the topic {@code tenants}
 * @param complete false = the decision log has records that only a newer version of QONNECT understands
 */
public record DryRunSnapshot(DryRunInput situation, Map<String, Tenant> tenants, boolean complete) {
    private static final Set<String> TOPICS = Set.of(
            Topics.APPLICATIONS,
            Topics.CLUSTERS,
            Topics.CLUSTER_PROFILES,
            Topics.DECISIONS,
            Topics.TENANTS,
            Topics.KEYS);

    public DryRunSnapshot {
        tenants = Map.copyOf(tenants);
    }

    /** Creates the state from a view. Only references are copied; nothing is computed. All applications compete for the same room, so the state also has
     * those that the view hides, and whoever shows a result must leave them out.
     */
    public static DryRunSnapshot of(FederationView visible) {
        FederationView view = visible.withHiddenNamespaces();
        DecisionLogReducer reducer = view.decisionState();
        return new DryRunSnapshot(
                new DryRunInput(
                        reducer.systemId().orElse("qonnect"),
                        reducer.epoch(),
                        view.clusterRecords(),
                        view.wishes(),
                        reducer.decisions(),
                        Set.of()),
                view.tenants(),
                !reducer.isBehind());
    }

    /** Whether a dry run needs the records of a topic in its view. */
    public static boolean reads(String topic) {
        return TOPICS.contains(topic) || Topics.clusterOfReports(topic).isPresent();
    }

    /** Returns the registered clusters by name. */
    public Map<String, ClusterRecords> members() {
        Map<String, ClusterRecords> members = new TreeMap<>(situation.clusters());
        members.values().removeIf(cluster -> cluster.registration() == null);
        return members;
    }

    /** Fails with a {@link RequestFailed} if no dry run is possible. */
    public void requireUsable() {
        if (members().isEmpty()) {
            throw RequestFailed.notAccepted("No cluster has joined yet, so nothing can be placed.");
        }
        if (!complete) {
            throw RequestFailed.notAccepted("The lead has made decisions that only a newer version understands."
                    + " Use the version of the lead for dry runs.");
        }
    }

    /** Returns the clusters to which a namespace's tenant would confine a version that is published now. */
    public ClusterLimit clusterLimit(String namespace) {
        return new ClusterLimit(
                TenantResolver.of(tenants, namespace).map(Tenant::clusters).orElse(List.of()));
    }

    /**
     * Returns the state with only some applications and those that they call, which makes a dry run much quicker. The pods of
     * the other applications keep their room, because that is part of the nodes' reports, but they cannot move.
     */
    public DryRunSnapshot narrowedTo(Set<AppKey> applications) {
        Set<AppKey> kept = new HashSet<>(applications);
        applications.stream()
                .flatMap(key -> Stream.ofNullable(situation.wishes().get(key)))
                .flatMap(wish -> wish.wanted().stream())
                .flatMap(spec -> spec.components().stream())
                .flatMap(component -> component.foreignServices().stream())
                .forEach(call -> kept.add(call.application()));
        Map<String, ClusterRecords> clusters = new TreeMap<>(situation.clusters());
        clusters.replaceAll((name, cluster) -> new ClusterRecords(
                name,
                cluster.registration(),
                cluster.profile(),
                cluster.reports().stream()
                        .filter(written -> isKept(written.report().component(), kept))
                        .toList(),
                cluster.changedValues()));
        return new DryRunSnapshot(
                new DryRunInput(
                        situation.systemId(),
                        situation.epoch(),
                        clusters,
                        select(situation.wishes(), kept),
                        select(situation.decisions(), kept),
                        situation.lost()),
                tenants,
                complete);
    }

    private static boolean isKept(@Nullable ComponentReport report, Set<AppKey> kept) {
        return report == null || kept.contains(report.component().application());
    }

    private static <T> Map<AppKey, T> select(Map<AppKey, T> all, Set<AppKey> keys) {
        return keys.stream().filter(all::containsKey).collect(Collectors.toMap(key -> key, all::get));
    }

    /** Returns the specification of a wish that is no deletion, with the affinities that its user wrote. */
    public ApplicationSpec written(Wish wish) {
        ApplicationSpec spec = ClusterLimit.markDerived(
                wish.wanted().orElseThrow(),
                clusterLimit(wish.application().namespace()).clusters());
        return spec.withComponents(spec.components().stream()
                .map(one -> one.withAffinity(one.affinity().asWritten()))
                .toList());
    }

    /** Whether a wish leaves each component a cluster of its tenant. Otherwise no further version with its affinities is accepted. */
    public boolean mayBePublished(Wish wish) {
        return forbiddenComponent(wish.application(), written(wish)).isEmpty();
    }

    /** Returns a component that names only clusters that its tenant may not use. */
    public Optional<ComponentSpec> forbiddenComponent(AppKey application, ApplicationSpec spec) {
        ClusterLimit limit = clusterLimit(application.namespace());
        return spec.components().stream()
                .filter(one -> !limit.clusters().isEmpty()
                        && limit.clustersFor(one.affinity()).isEmpty())
                .findFirst();
    }
}
