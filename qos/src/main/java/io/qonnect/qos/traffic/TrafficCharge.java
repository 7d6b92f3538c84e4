package io.qonnect.qos.traffic;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the traffic of a connection costs in one hour.
 *
 * @param money the part whose price is known, by currency
 * @param gigabytes the data that leaves a cluster
 * @param unpriced the clusters that send data and have no price for it; empty = {@code money} is complete
 */
public record TrafficCharge(Map<String, Double> money, double gigabytes, List<String> unpriced) {
    public static final TrafficCharge NONE = new TrafficCharge(Map.of(), 0, List.of());

    /** Whether the whole price is known in a currency. */
    public boolean isKnownIn(String currency) {
        return unpriced.isEmpty() && money.keySet().stream().allMatch(currency::equals);
    }

    /** Returns the part of the price that is known in a currency. */
    public double amountIn(String currency) {
        return money.getOrDefault(currency, 0.0);
    }

    /** Whether this charge has an unknown part that may be larger than that of another charge. */
    public boolean addsUnknownTo(TrafficCharge other, String currency) {
        return !other.unpriced.containsAll(unpriced)
                || money.keySet().stream()
                        .anyMatch(foreign -> !foreign.equals(currency) && amountIn(foreign) > other.amountIn(foreign));
    }

    public TrafficCharge plus(TrafficCharge other) {
        Map<String, Double> sum = new TreeMap<>(money);
        other.money.forEach((currency, amount) -> sum.merge(currency, amount, Double::sum));
        return new TrafficCharge(
                sum,
                gigabytes + other.gigabytes,
                Stream.concat(unpriced.stream(), other.unpriced.stream())
                        .distinct()
                        .toList());
    }
}
