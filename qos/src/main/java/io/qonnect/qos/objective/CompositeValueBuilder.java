package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.qos.charge.ChargeFormula;
import io.qonnect.qos.charge.Formula;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
    private final Map<String, Fact> inputs = new LinkedHashMap<>();
    private final TreeSet<String> sources = new TreeSet<>();
    private final List<ValueTrend> trends = new ArrayList<>();
    private FactState state = FactState.Fresh;
    private @Nullable Instant oldest;
    private ChargeFormula.@Nullable OwnLoad ownLoad;

    private boolean comparable = true;

    /** Returns the value of a charge. The value lists its parts unless it is a share of one metric. */
    static RawObjectiveValue of(ChargeFormula charge) {
        if (charge.inputs().size() == 1 && !charge.assumed()) {
            Map.Entry<String, Fact> only = charge.inputs().entrySet().iterator().next();
            if (only.getValue().value() == null) {
                return RawObjectiveValue.missing(only.getKey(), only.getValue());
            }
        }
        CompositeValueBuilder all = new CompositeValueBuilder();
        new TreeMap<>(charge.inputs()).forEach(all::add);
        if (charge.assumed()) {
            all.sources.add("estimate");
        }
        all.ownLoad = charge.ownLoad();
        return all.value(
                charge.total(),
                charge.unit(),
                charge.negligible(),
                charge.inputs().size() > 1 || charge.assumed());
    }

    CompositeValueBuilder add(String metric, Fact fact) {
        state = state.compareTo(fact.state()) >= 0 ? state : fact.state();
        comparable &= fact.isUsable();
        inputs.put(metric, fact);
        Double value = fact.value();
        if (value != null) {
            parts.put(metric, value);
            sources.add(fact.source());
            oldest = older(oldest, fact.observedAt());
        }
        ValueTrend trend = fact.course();
        if (trend != null) {
            trends.add(trend);
        }
        return this;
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
    RawObjectiveValue value(Formula formula, String unit, double negligible, boolean withParts) {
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
                known && !trends.isEmpty() && comparable
                        ? new RawObjectiveValue.LiveInputs(formula, trends, ownLoad)
                        : null,
                ValueNotesFactory.of(inputs, known));
    }
}
