package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How one quantity of a {@link Charge} follows from the values of a cluster. Scoring applies the formula to recent and to coming values; reports apply it to the present ones.
 *
 * @param inputs the values that the formulas read, by metric id
 * @param assumed whether a power that the cluster does not report was assumed
 * @param idle the part of {@code total} that the nodes cost or draw also without the component
 * @param negligible magnitude below which the result is practically zero
 * @param ownLoad null = no input may contain the component's own load
 */
public record ChargeFormula(
        Map<String, Fact> inputs,
        boolean assumed,
        String unit,
        Formula total,
        Formula idle,
        double negligible,
        @Nullable OwnLoad ownLoad) {
    static final Formula ZERO = valueOf -> 0;

    /**
     * A meter whose value has not been split into idle power and power at work, so that it counts the component's own load against the cluster that runs the component.
     *
     * @param load the requested share of the cluster's cores
     * @param loadWithout the same without the component
     * @param shareAt the smallest share of the meter's value that may remain at a lower load
     */
    public record OwnLoad(Fact meter, double load, double loadWithout, DoubleUnaryOperator shareAt) {
        /** Returns the smallest share of the meter's value that may remain without the component, and with no more load than the other cluster has if that meter is not split either. */
        public double leastShare(@Nullable OwnLoad other) {
            return shareAt.applyAsDouble(other == null ? loadWithout : Math.min(loadWithout, other.load));
        }
    }

    /** Returns the formula of a quantity that is not known, because {@code missing} is not. */
    static ChargeFormula unknown(String metric, Fact missing) {
        return new ChargeFormula(
                Map.of(metric, missing), false, missing.unit(), valueOf -> Double.NaN, valueOf -> Double.NaN, 0, null);
    }

    /** Returns the formula of {@code amount} times a metric value, none of which is idle. */
    static ChargeFormula product(Metric metric, Fact fact, double amount) {
        return new ChargeFormula(
                Map.of(metric.id(), fact),
                false,
                fact.unit(),
                valueOf -> amount * valueOf.applyAsDouble(fact),
                ZERO,
                amount * Metric.negligible(metric.id()),
                null);
    }

    /** Returns this formula with all of its result counted as idle. */
    ChargeFormula asIdle() {
        return new ChargeFormula(inputs, assumed, unit, total, total, negligible, ownLoad);
    }

    /** Returns the sum of two formulas of the same unit. */
    ChargeFormula plus(ChargeFormula other) {
        return new ChargeFormula(
                with(other.inputs),
                assumed || other.assumed,
                unit,
                valueOf -> total.apply(valueOf) + other.total.apply(valueOf),
                valueOf -> idle.apply(valueOf) + other.idle.apply(valueOf),
                other.negligible > 0 ? other.negligible : negligible,
                ownLoad == null ? other.ownLoad : ownLoad);
    }

    /** Returns this formula times a metric value, divided by a constant: watts times the price of a kWh, divided by 1000. */
    ChargeFormula times(Metric metric, Fact fact, double divisor, String resultUnit) {
        double smallest = Metric.negligible(metric.id());
        return new ChargeFormula(
                with(Map.of(metric.id(), fact)),
                assumed,
                resultUnit,
                valueOf -> total.apply(valueOf) * valueOf.applyAsDouble(fact) / divisor,
                valueOf -> idle.apply(valueOf) * valueOf.applyAsDouble(fact) / divisor,
                smallest > 0 ? total.now() * smallest / divisor : negligible,
                ownLoad);
    }

    /** Whether the result rests on an estimate or on an assumed power. */
    public boolean isEstimated() {
        return assumed || inputs.values().stream().anyMatch(Fact::isEstimate);
    }

    private Map<String, Fact> with(Map<String, Fact> more) {
        Map<String, Fact> all = new HashMap<>(inputs);
        all.putAll(more);
        return all;
    }
}
