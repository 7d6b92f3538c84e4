package io.qonnect.kb.application;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the clusters of a component by name and label.
 *
 * @param clusterNames only these; empty = any. The limit of a tenant is included, so readers need not know tenants
 * @param matchLabels a cluster must carry all of these labels; empty = any
 * @param exclude never these
 * @param writtenNames the {@code clusterNames} that the user wrote, before a tenant's limit narrowed them; null = nothing narrowed them, or an earlier release stored the affinity
 */
public record ClusterAffinity(
        List<String> clusterNames,
        Map<String, String> matchLabels,
        List<String> exclude,
        @Nullable List<String> writtenNames) {
    public static final ClusterAffinity ANY = of(List.of(), Map.of(), List.of());

    public ClusterAffinity {
        clusterNames = clusterNames == null ? List.of() : List.copyOf(clusterNames);
        matchLabels = matchLabels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(matchLabels));
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
        writtenNames = writtenNames == null || writtenNames.equals(clusterNames) ? null : List.copyOf(writtenNames);
    }

    /** Creates an affinity as a user writes it. */
    public static ClusterAffinity of(List<String> clusterNames, Map<String, String> matchLabels, List<String> exclude) {
        return new ClusterAffinity(clusterNames, matchLabels, exclude, null);
    }

    /** Returns the affinity without the limit of a tenant. */
    public ClusterAffinity asWritten() {
        return writtenNames == null ? this : of(writtenNames, matchLabels, exclude);
    }

    /** Returns a copy that allows only these clusters, and remembers the names that the user wrote. */
    public ClusterAffinity narrowedTo(List<String> names) {
        return new ClusterAffinity(names, matchLabels, exclude, asWritten().clusterNames());
    }

    /** Returns a copy which says that the user wrote no cluster names, and that a tenant's limit added them. */
    public ClusterAffinity withDerivedNames() {
        return new ClusterAffinity(clusterNames, matchLabels, exclude, List.of());
    }

    /** Whether the affinity allows a cluster by its name. Labels are not looked at. */
    public boolean allows(String cluster) {
        return !exclude.contains(cluster) && (clusterNames.isEmpty() || clusterNames.contains(cluster));
    }

    /** Returns a copy whose selector lacks the labels for which a test holds. */
    public ClusterAffinity withoutLabels(Predicate<Map.Entry<String, String>> waived) {
        Map<String, String> rest = new TreeMap<>(matchLabels);
        rest.entrySet().removeIf(waived);
        return new ClusterAffinity(clusterNames, rest, exclude, writtenNames);
    }

    /** Whether the limit of a tenant rules out a cluster that the user's names allow. */
    public boolean isForbiddenByTenant(String cluster) {
        return !allows(cluster) && asWritten().allows(cluster);
    }
}
