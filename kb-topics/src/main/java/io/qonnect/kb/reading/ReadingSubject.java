package io.qonnect.kb.reading;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.ComponentKey;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a published metric value (a {@link Reading}) is about: a cluster, all clusters that match a selector, or a
 * component.
 *
 * @param cluster name of the cluster; null = no cluster is named
 * @param selector labels that a cluster must have, where {@code region} and {@code tier} count as labels; empty = all
 *     clusters match; null = no selector is given
 * @param component key of the component; null = the reading is about clusters
 * @param nodes labels of the nodes, in those clusters, for which the value holds; null = it holds for all nodes
 */
public record ReadingSubject(
        @Nullable String cluster,
        @Nullable Map<String, String> selector,
        @Nullable ComponentKey component,
        @Nullable Map<String, String> nodes) {

    public ReadingSubject {
        selector = selector == null ? null : Collections.unmodifiableMap(new TreeMap<>(selector));
        nodes = nodes == null ? null : Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    /** Returns this subject without its limit to some nodes. */
    public ReadingSubject withAllNodes() {
        return new ReadingSubject(cluster, selector, component, null);
    }

    /** Whether the published values apply to the cluster, and to at least one of its nodes if they name {@link #nodes}. */
    public boolean reaches(ClusterProfile profile) {
        return matches(profile) && (nodes == null || profile.pools().stream().anyMatch(pool -> pool.hasLabels(nodes)));
    }

    public static ReadingSubject cluster(String name) {
        return new ReadingSubject(name, null, null, null);
    }

    /** Whether the published values apply to the given cluster, by its name or by its labels. */
    public boolean matches(ClusterProfile profile) {
        if (selector == null) {
            return component == null && profile.cluster().equals(cluster);
        }
        return selector.entrySet().stream()
                .allMatch(label -> label.getValue().equals(valueOf(profile, label.getKey())));
    }

    private static @Nullable String valueOf(ClusterProfile profile, String label) {
        String own = switch (label) {
            case "region" -> profile.region();
            case "tier" -> profile.tier().name();
            default -> null;
        };
        return profile.labels().getOrDefault(label, own);
    }

    /**
     * Returns the precedence among values published for the same cluster; the higher one wins. Naming the cluster beats
     * any selector, and a selector with more labels beats one with fewer.
     */
    public int specificity() {
        return selector == null ? Integer.MAX_VALUE : selector.size();
    }
}
