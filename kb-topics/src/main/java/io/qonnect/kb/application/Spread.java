package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The request that a component runs in several clusters at once.
 *
 * @param clusters in how many clusters the component runs, 1 to {@link #MAX_CLUSTERS}; 0 = {@code All}: in every cluster
 *     that its tiers and affinity allow
 * @param across a label whose value must differ between those clusters; null = none
 * @param overrides with {@code All}, other replicas for sites with certain labels; the first match counts
 */
public record Spread(
        int clusters,
        @Nullable String across,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ReplicaOverride> overrides) {
    public static final int MAX_CLUSTERS = 8;

    /** The value of {@code clusters} in a document that asks for every matching cluster. */
    public static final String ALL = "All";

    /** The replicas for the sites that have all of these labels. */
    public record ReplicaOverride(Map<String, String> matchLabels, int replicas) {
        public ReplicaOverride {
            matchLabels = Collections.unmodifiableMap(new TreeMap<>(matchLabels));
        }
    }

    public Spread {
        overrides = overrides == null ? List.of() : List.copyOf(overrides);
    }

    public static Spread over(int clusters, @Nullable String across) {
        return new Spread(clusters, across, List.of());
    }

    public static Spread all(List<ReplicaOverride> overrides) {
        return new Spread(0, null, overrides);
    }

    @JsonIgnore
    public boolean isAll() {
        return clusters == 0;
    }

    /** Returns the replicas at a site with these labels; empty = no override matches. */
    public Optional<Integer> replicasFor(Map<String, String> labels) {
        return overrides.stream()
                .filter(override ->
                        labels.entrySet().containsAll(override.matchLabels().entrySet()))
                .map(ReplicaOverride::replicas)
                .findFirst();
    }

    /** Returns the most replicas that an override gives to a site; 0 = there is no override. */
    public int largestOverride() {
        return overrides.stream().mapToInt(ReplicaOverride::replicas).max().orElse(0);
    }
}
