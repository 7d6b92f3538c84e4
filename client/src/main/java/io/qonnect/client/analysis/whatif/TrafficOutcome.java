package io.qonnect.client.analysis.whatif;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.objective.AmountFormatter;
import io.qonnect.qos.traffic.TrafficCharge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hourly cost of one connection's traffic without a hypothetical change, and with it. */
record TrafficOutcome(TrafficCharge before, TrafficCharge after) {
    /** The most clusters without a price that a remark names in full. Sites can be hundreds. */
    private static final int MAX_UNPRICED = 32;

    EstimatedConsumption moneyBefore() {
        return money(before);
    }

    EstimatedConsumption moneyAfter() {
        return money(after);
    }

    /** Returns the difference. A connection that lacks a price on either side is left out. */
    EstimatedConsumption change() {
        return isPriced() ? moneyAfter().minus(moneyBefore()) : EstimatedConsumption.NONE;
    }

    private boolean isPriced() {
        return before.unpriced().isEmpty() && after.unpriced().isEmpty();
    }

    private static EstimatedConsumption money(TrafficCharge charge) {
        return new EstimatedConsumption(charge.money(), null, null);
    }

    /** Returns sentences on the part of traffic in the sums, and on the traffic that has no price. */
    static List<String> remarks(List<TrafficOutcome> all) {
        List<String> remarks = new ArrayList<>();
        if (all.stream()
                .anyMatch(one ->
                        !one.before.money().isEmpty() || !one.after.money().isEmpty())) {
            remarks.add("The money includes traffic between clusters: " + text(all, TrafficOutcome::before)
                    + " before, and " + text(all, TrafficOutcome::after) + " after.");
        }
        List<String> unpriced = all.stream()
                .flatMap(one -> Stream.concat(one.before.unpriced().stream(), one.after.unpriced().stream()))
                .distinct()
                .sorted()
                .toList();
        if (!unpriced.isEmpty()) {
            remarks.add("The change leaves out the traffic of "
                    + DisplayFormatter.count(
                            all.stream().filter(one -> !one.isPriced()).count(), "connection") + ", because "
                    + Metric.EGRESS.id() + " is not known for "
                    + (unpriced.size() > MAX_UNPRICED
                            ? DisplayFormatter.firstNames(unpriced)
                            : String.join(", ", unpriced))
                    + ".");
        }
        return remarks;
    }

    private static String text(List<TrafficOutcome> all, Function<TrafficOutcome, TrafficCharge> side) {
        Map<String, Double> money = all.stream()
                .map(side)
                .map(TrafficOutcome::money)
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus)
                .money();
        double gigabytes =
                all.stream().map(side).mapToDouble(TrafficCharge::gigabytes).sum();
        if (gigabytes == 0) {
            return "none";
        }
        String prices = money.entrySet().stream()
                .map(amount -> AmountFormatter.text(amount.getValue(), amount.getKey() + "/h"))
                .collect(Collectors.joining(" and "));
        return AmountFormatter.text(gigabytes, "GB/h") + (prices.isEmpty() ? "" : " for " + prices);
    }
}
