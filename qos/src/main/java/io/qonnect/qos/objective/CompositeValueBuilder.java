package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.ValueTrend;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Combines several metric values ({@link Fact}) of one cluster into one value. The value has the age of the oldest fact
 * and the state of the least certain fact.
 */
final class CompositeValueBuilder {

    private final Map<String, Double> parts = new TreeMap<>();
    private final TreeSet<String> sources = new TreeSet<>();
    private final List<Instant> changes = new ArrayList<>();
    private FactState state = FactState.Fresh;
    private @Nullable Instant oldest;
    private boolean live;
    private boolean comparable = true;

    /**
     * Whether a metric value may be used to compare clusters. A Fresh value may always be used. A value from the topic
     * {@code readings} may be used even when Stale, so that an outage of its publisher does not change the ranking.
     */
    static boolean isUsable(Fact fact) {
        return fact.value() != null && (fact.state() == FactState.Fresh || fact.course() != null);
    }

    CompositeValueBuilder add(String metric, Fact fact) {
        state = state.compareTo(fact.state()) >= 0 ? state : fact.state();
        comparable &= isUsable(fact);
        Double value = fact.value();
        if (value != null) {
            parts.put(metric, value);
            sources.add(fact.source());
            oldest = older(oldest, fact.observedAt());
        }
        ValueTrend trend = fact.course();
        if (trend != null) {
            live = true;
            trend.steps().forEach(step -> changes.add(step.from()));
        }
        return this;
    }

    /** Records that part of the value is an estimate, not a known value of this cluster. */
    void markEstimated() {
        sources.add("estimate");
    }

    private static @Nullable Instant older(@Nullable Instant a, @Nullable Instant b) {
        if (a == null || b == null) {
            return a == null ? b : a;
        }
        return a.isBefore(b) ? a : b;
    }

    boolean isComparable() {
        return comparable && !parts.isEmpty();
    }

    /**
     * Computes the objective's value from the metric values that were added.
     *
     * @param formula computes the value from the metric values, or returns NaN if it cannot
     * @param negligible magnitude below which the result is practically zero
     * @param withParts whether the result also lists the metric values that it combines
     */
    RawObjectiveValue value(ObjectiveFormula formula, String unit, double negligible, boolean withParts) {
        double value = formula.apply(fact -> Objects.requireNonNullElse(fact.value(), Double.NaN));
        boolean known = !parts.isEmpty() && !Double.isNaN(value);
        boolean lost = parts.isEmpty() || (!known && comparable);
        return new RawObjectiveValue(
                known ? value : null,
                unit,
                lost ? FactState.Unknown : state,
                sources.isEmpty() ? "none" : String.join("+", sources),
                oldest,
                withParts ? parts : Map.of(),
                known ? negligible : 0,
                known && live && comparable ? new RawObjectiveValue.LiveInputs(formula, changes) : null);
    }
}
