package io.qonnect.kb.tenant;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import java.util.Comparator;
import java.util.List;

/**
 * The clusters to which a tenant confines its applications. Intake writes the limit into the affinity of each
 * component, so that scoring and placement respect it without knowing about tenants.
 *
 * @param clusters empty = all
 */
public record ClusterLimit(List<String> clusters) {
    public ClusterLimit {
        clusters = List.copyOf(clusters);
    }

    /** Returns a limit that turns the affinities as the user wrote them into those of an accepted specification. */
    public static ClusterLimit of(ApplicationSpec accepted) {
        List<ClusterAffinity> affinities =
                accepted.components().stream().map(ComponentSpec::affinity).toList();
        if (affinities.stream().allMatch(affinity -> affinity.writtenNames() == null)) {
            return new ClusterLimit(List.of());
        }
        // a component that names no cluster has the whole limit, in the order that its hash depends on
        return new ClusterLimit(affinities.stream()
                .sorted(Comparator.comparing(
                        affinity -> !affinity.asWritten().clusterNames().isEmpty()))
                .flatMap(affinity -> affinity.clusterNames().stream())
                .distinct()
                .toList());
    }

    /** Returns the clusters of the limit that the affinity names, or all of them if it names none. */
    public List<String> clustersFor(ClusterAffinity affinity) {
        List<String> named = affinity.asWritten().clusterNames();
        return named.isEmpty()
                ? clusters
                : named.stream().filter(clusters::contains).toList();
    }

    /** Returns the specification with each component's affinity narrowed to the limit. */
    public ApplicationSpec applyTo(ApplicationSpec spec) {
        return clusters.isEmpty()
                ? spec
                : spec.withComponents(
                        spec.components().stream().map(this::applyTo).toList());
    }

    private ComponentSpec applyTo(ComponentSpec component) {
        List<String> allowed = clustersFor(component.affinity());
        // keep the affinity if no cluster is allowed, because an empty list would mean any cluster; TenantCheck refuses
        // such a component
        return allowed.isEmpty()
                ? component
                : component.withAffinity(component.affinity().narrowedTo(allowed));
    }

    /**
     * Marks the cluster names that a tenant's limit has added to a version of an earlier release, which did not record
     * the user's own names. A single name counts as the user's wherever the user could have written it, because
     * dropping it might let a component move.
     *
     * @param tenantClusters the clusters that the tenant had when the version was accepted; empty = not known
     */
    public static ApplicationSpec markDerived(ApplicationSpec stored, List<String> tenantClusters) {
        if (stored.followsUse()) {
            return stored;
        }
        List<String> limit = stored.components().stream()
                .filter(ClusterLimit::hasUnwritableNames)
                .map(entry -> entry.affinity().clusterNames())
                .findFirst()
                .orElse(tenantClusters);
        return stored.withComponents(stored.components().stream()
                .map(component -> hasUnwritableNames(component)
                                || (limit.size() > 1
                                        && component.affinity().clusterNames().equals(limit))
                        ? component.withAffinity(component.affinity().withDerivedNames())
                        : component)
                .toList());
    }

    /**
     * Whether a split-off entry has more cluster names than its field takes: one if it stays, and none if it follows.
     */
    private static boolean hasUnwritableNames(ComponentSpec component) {
        EntrySpec entry = component.entry();
        return entry != null
                && entry.of() != null
                && component.affinity().clusterNames().size() > (entry.policy() == EntrySpec.Policy.Follows ? 0 : 1);
    }
}
