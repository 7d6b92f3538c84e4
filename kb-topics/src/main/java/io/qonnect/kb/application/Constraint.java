package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A limit for a fact of the cluster. It is not weighed against objectives. Unknown and stale values violate it.
 *
 * @param metric the id of a metric
 * @param op how the fact is compared with the value
 * @param value in the unit of the metric
 * @param text the value as the user wrote it, with its unit
 * @param preferred true = clusters that violate the limit rank last within their tier; false = they are infeasible
 * @param unit unit of the value; null = the usual one of a built-in metric
 */
public record Constraint(
        String metric,
        Op op,
        double value,
        String text,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean preferred,
        @Nullable String unit) {

    /** Creates a constraint in the usual unit of a built-in metric. */
    public Constraint(String metric, Op op, double value, String text, boolean preferred) {
        this(metric, op, value, text, preferred, null);
    }
    /** Creates a Required constraint. */
    public Constraint(String metric, Op op, double value, String text) {
        this(metric, op, value, text, false);
    }

    /** Comparison of a fact (left) with the value (right). */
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
