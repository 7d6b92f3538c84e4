package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A limit that an application sets on a metric of the clusters it runs in, such as a latency below 20 ms. A good score
 * cannot make up for a violated limit. An unknown or stale value counts as a violation.
 *
 * @param metric the id of a metric
 * @param op how the cluster's value is compared with {@code value}
 * @param value the limit, in the unit of the metric
 * @param text the value as the user wrote it, with its unit
 * @param preferred true = clusters that violate the limit rank last within their tier; false = such clusters are
 *     infeasible
 * @param unit unit of the value; null = the default unit of the built-in metric
 */
public record Constraint(
        String metric,
        Op op,
        double value,
        String text,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean preferred,
        @Nullable String unit) {

    /** Comparison of a cluster's metric value (left) with the limit (right). */
    public enum Op {
        lt,
        lte,
        gt,
        gte,
        @JsonEnumDefaultValue
        UNKNOWN;

        public boolean holds(double fact, double value) {
            return switch (this) {
                case lt -> fact < value;
                case lte -> fact <= value;
                case gt -> fact > value;
                case gte -> fact >= value;
                case UNKNOWN -> false;
            };
        }
    }
}
