package io.qonnect.client.analysis.whatif;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Hypothetical changes that all happen now. A list that is left out is empty.
 *
 * @param lost clusters that fall silent and do not return
 * @param drained clusters that an operator drains
 * @param cordoned clusters that accept no new components
 * @param cloudEstimates true = the estimates for clouds are turned on; null = they stay as they are
 * @param uncordoned clusters that accept new components again
 * @param placements changes of the rules by which applications restrict their clusters
 */
@Value.Builder
@RecordStyle
public record WhatIfQuestion(
        List<String> lost,
        List<String> drained,
        List<String> cordoned,
        List<Value> values,
        List<AddedCluster> added,
        List<Weights> weights,
        @Nullable Boolean cloudEstimates,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> uncordoned,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlacementChange> placements)
        implements WithWhatIfQuestion {
    public static final WhatIfQuestion NONE = WhatIfQuestion.builder().build();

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
    public record Weights(String application, Map<String, Double> weights) {
        /** Returns the command that sets these weights. */
        public String command() {
            List<String> words =
                    new ArrayList<>(List.of("set", "qos", DisplayFormatter.app(AppKey.parse(application))));
            weights.forEach((objective, weight) -> words.add(objective + "=" + new Amount(weight, "").text()));
            return SuggestedCommandFormatter.command(words);
        }
    }

    public WhatIfQuestion {
        lost = copy("lost", lost);
        drained = copy("drained", drained);
        cordoned = copy("cordoned", cordoned);
        values = copy("values", values);
        added = copy("added", added);
        weights = copy("weights", weights);
        uncordoned = copy("uncordoned", uncordoned);
        placements = copy("placements", placements);
        cloudEstimates = Boolean.TRUE.equals(cloudEstimates) ? Boolean.TRUE : null;
    }

    /** Returns a builder for a question that changes nothing. */
    public static WhatIfQuestionBuilder builder() {
        return new WhatIfQuestionBuilder()
                .lost(List.of())
                .drained(List.of())
                .cordoned(List.of())
                .values(List.of())
                .added(List.of())
                .weights(List.of())
                .uncordoned(List.of())
                .placements(List.of());
    }

    /** Returns the number of changes. */
    int size() {
        return Stream.of(lost, drained, cordoned, values, added, weights, uncordoned, placements)
                        .mapToInt(List::size)
                        .sum()
                + (turnsOnCloudEstimates() ? 1 : 0);
    }

    /** Returns the applications whose documents the question changes, as the question names them. */
    public Stream<String> changedApplications() {
        return Stream.concat(
                        weights.stream().map(Weights::application),
                        placements.stream().map(PlacementChange::application))
                .map(String::valueOf);
    }

    public boolean turnsOnCloudEstimates() {
        return cloudEstimates != null;
    }

    static <T> List<T> copy(String field, @Nullable List<T> items) {
        if (items != null && items.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(field + " has an entry that is null");
        }
        return items == null ? List.of() : List.copyOf(items);
    }

    public static WhatIfQuestion ofLostClusters(String... clusters) {
        return WhatIfQuestion.builder().lost(List.of(clusters)).build();
    }

    public static WhatIfQuestion draining(String... clusters) {
        return WhatIfQuestion.builder().drained(List.of(clusters)).build();
    }

    public static WhatIfQuestion cordoning(String... clusters) {
        return WhatIfQuestion.builder().cordoned(List.of(clusters)).build();
    }

    public static WhatIfQuestion of(Value... values) {
        return WhatIfQuestion.builder().values(List.of(values)).build();
    }

    public static WhatIfQuestion of(AddedCluster added) {
        return WhatIfQuestion.builder().added(List.of(added)).build();
    }

    public static WhatIfQuestion of(Weights weights) {
        return WhatIfQuestion.builder().weights(List.of(weights)).build();
    }
}
