package io.qonnect.client.whatif;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Hypothetical changes that all happen now. A list that is left out is empty.
 *
 * @param lost clusters that fall silent and do not return
 * @param drained clusters that an operator drains
 * @param cordoned clusters that accept no new components
 * @param cloudEstimates true = the estimates for clouds are turned on; null = they stay as they are
 */
public record WhatIfQuestion(
        List<String> lost,
        List<String> drained,
        List<String> cordoned,
        List<Value> values,
        List<AddedCluster> added,
        List<Weights> weights,
        @Nullable Boolean cloudEstimates) {
    public static final WhatIfQuestion NONE =
            new WhatIfQuestion(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    /**
     * A hypothetical value of a cluster's metric. Exactly one of factor and value is given.
     *
     * @param metric an id such as {@code cost.node}, or a short name such as {@code price}
     * @param factor by how much the present value and its forecast are multiplied
     * @param value the new value with its unit, such as {@code 0.20 EUR/h}
     */
    public record Value(
            String cluster,
            String metric,
            @Nullable Double factor,
            @Nullable String value) {}

    /** A new, empty cluster with the nodes, metric values, labels and round-trip times of an existing one. */
    public record AddedCluster(String name, String like) {}

    /**
     * Hypothetical weights of an application. Objectives that are not named weigh 0.
     *
     * @param application {@code namespace/name}
     */
    public record Weights(String application, Map<String, Double> weights) {}

    public WhatIfQuestion {
        lost = copy("lost", lost);
        drained = copy("drained", drained);
        cordoned = copy("cordoned", cordoned);
        values = copy("values", values);
        added = copy("added", added);
        weights = copy("weights", weights);
        cloudEstimates = Boolean.TRUE.equals(cloudEstimates) ? Boolean.TRUE : null;
    }

    /** Creates a question that leaves the estimates for clouds as they are. */
    public WhatIfQuestion(
            List<String> lost,
            List<String> drained,
            List<String> cordoned,
            List<Value> values,
            List<AddedCluster> added,
            List<Weights> weights) {
        this(lost, drained, cordoned, values, added, weights, null);
    }

    public WhatIfQuestion withCloudEstimates(boolean on) {
        return new WhatIfQuestion(lost, drained, cordoned, values, added, weights, on);
    }

    public boolean turnsOnCloudEstimates() {
        return cloudEstimates != null;
    }

    private static <T> List<T> copy(String field, @Nullable List<T> items) {
        if (items != null && items.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(field + " has an entry that is null");
        }
        return items == null ? List.of() : List.copyOf(items);
    }

    public static WhatIfQuestion ofLostClusters(String... clusters) {
        return new WhatIfQuestion(List.of(clusters), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    public static WhatIfQuestion draining(String... clusters) {
        return new WhatIfQuestion(List.of(), List.of(clusters), List.of(), List.of(), List.of(), List.of());
    }

    public static WhatIfQuestion cordoning(String... clusters) {
        return new WhatIfQuestion(List.of(), List.of(), List.of(clusters), List.of(), List.of(), List.of());
    }

    public static WhatIfQuestion of(Value... values) {
        return new WhatIfQuestion(List.of(), List.of(), List.of(), List.of(values), List.of(), List.of());
    }

    public static WhatIfQuestion of(AddedCluster added) {
        return new WhatIfQuestion(List.of(), List.of(), List.of(), List.of(), List.of(added), List.of());
    }

    public static WhatIfQuestion of(Weights weights) {
        return new WhatIfQuestion(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(weights));
    }
}
