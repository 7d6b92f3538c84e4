package io.qonnect.kb.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/**
 * The traffic between the components of an application that left a cluster.
 *
 * @param money the part of the price that is known, by currency
 */
public record TrafficUse(
        double gigabytes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> money) {
    public static final TrafficUse NONE = new TrafficUse(0, Map.of());

    public TrafficUse {
        money = new EstimatedConsumption(money, null, null).money();
    }

    /** Returns the price as an estimate that knows only money. */
    public EstimatedConsumption price() {
        return new EstimatedConsumption(money, null, null);
    }

    public TrafficUse plus(TrafficUse other) {
        return other.equals(NONE)
                ? this
                : new TrafficUse(
                        gigabytes + other.gigabytes, price().plus(other.price()).money());
    }

    public TrafficUse times(double factor) {
        return map(amount -> amount * factor);
    }

    /** Returns this traffic with a function applied to every amount. */
    public TrafficUse map(DoubleUnaryOperator change) {
        return equals(NONE)
                ? NONE
                : new TrafficUse(
                        change.applyAsDouble(gigabytes), price().map(change).money());
    }
}
