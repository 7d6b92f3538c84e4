package io.qonnect.client.whatif;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.qos.charge.Charge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a hypothetical change on one component.
 *
 * @param move the move that the change causes; null = the component runs where it would run anyway, or nowhere
 * @param unplaced set if the change leaves the component without a suitable cluster; null otherwise
 * @param contested the clusters in which the component competes with other components for the remaining capacity
 * @param traffic the connections on which the component calls
 * @param movesAnyway whether the component moves to the same cluster with and without the change
 */
record ComponentOutcome(
        ComponentKey component,
        WhatIfAnswer.@Nullable Move move,
        WhatIfAnswer.@Nullable Unplaced unplaced,
        List<WhatIfAnswer.Blocked> blocked,
        Set<String> contested,
        Charge podsBefore,
        Charge podsAfter,
        List<TrafficOutcome> traffic,
        boolean movesAnyway) {

    EstimatedConsumption before() {
        return withTraffic(podsBefore.total(), TrafficOutcome::moneyBefore);
    }

    EstimatedConsumption after() {
        return withTraffic(podsAfter.total(), TrafficOutcome::moneyAfter);
    }

    private EstimatedConsumption withTraffic(
            EstimatedConsumption pods, Function<TrafficOutcome, EstimatedConsumption> part) {
        return traffic.stream().map(part).reduce(pods, EstimatedConsumption::plus);
    }

    /**
     * Returns the consumption with the change minus the consumption without it. An amount that is unknown in either the
     * old or the new cluster counts as unchanged, not as saved.
     */
    EstimatedConsumption change() {
        return withTraffic(changeOfPods(), TrafficOutcome::change);
    }

    private EstimatedConsumption changeOfPods() {
        EstimatedConsumption before = podsBefore.total();
        EstimatedConsumption after = podsAfter.total();
        if (move != null && move.from() == null) {
            return after;
        }
        EstimatedConsumption difference = after.minus(before);
        return new EstimatedConsumption(
                before.money().isEmpty() || after.money().isEmpty() ? Map.of() : difference.money(),
                before.wattHours() == null || after.wattHours() == null ? null : difference.wattHours(),
                before.grams() == null || after.grams() == null ? null : difference.grams());
    }

    private boolean isKnownOnOneSide() {
        EstimatedConsumption before = podsBefore.total();
        EstimatedConsumption after = podsAfter.total();
        return (move == null || move.from() != null)
                && (before.money().isEmpty() != after.money().isEmpty()
                        || (before.wattHours() == null) != (after.wattHours() == null)
                        || (before.grams() == null) != (after.grams() == null));
    }

    static List<String> contested(List<ComponentOutcome> all) {
        return all.stream()
                .flatMap(one -> one.contested().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the caveats about the lists and sums of these components. */
    static List<String> remarks(List<ComponentOutcome> all) {
        List<String> remarks = new ArrayList<>();
        List<String> contested = contested(all);
        if (!contested.isEmpty()) {
            remarks.add(
                    "More components want " + String.join(", ", contested) + " than fit there. The lead serves them by"
                            + " name, but if scores are late, others than those listed may get the last room.");
        }
        long baselineMoves = all.stream().filter(ComponentOutcome::movesAnyway).count();
        if (baselineMoves > 0) {
            remarks.add("Not listed: " + DisplayFormatter.count(baselineMoves, "component")
                    + " that would move without the change too.");
        }
        long partlyKnown =
                all.stream().filter(ComponentOutcome::isKnownOnOneSide).count();
        if (partlyKnown > 0) {
            remarks.add("For " + DisplayFormatter.count(partlyKnown, "component")
                    + ", the price, power or carbon is known only before or"
                    + " only after. The change leaves those amounts out.");
        }
        if (all.stream()
                .anyMatch(one -> one.unplaced() != null && one.unplaced().from() != null)) {
            remarks.add("What finds no place is counted in its old cluster, not as a saving.");
        }
        remarks.addAll(TrafficOutcome.remarks(
                all.stream().flatMap(one -> one.traffic().stream()).toList()));
        doubt(all, Charge::estimated, "on estimates").ifPresent(remarks::add);
        doubt(all, Charge::stale, "on the last values of sources that have fallen silent")
                .ifPresent(remarks::add);
        return remarks;
    }

    /** Returns a sentence that names the sums which rest on doubtful values; empty = none does. */
    private static Optional<String> doubt(
            List<ComponentOutcome> all, Function<Charge, Set<Charge.Quantity>> doubtful, String basis) {
        List<List<Charge.Quantity>> affected = all.stream()
                .map(one -> Stream.of(one.podsBefore(), one.podsAfter())
                        .flatMap(charge -> doubtful.apply(charge).stream())
                        .toList())
                .filter(quantities -> !quantities.isEmpty())
                .toList();
        List<String> sums = affected.stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .map(Charge.Quantity::name)
                .toList();
        if (sums.isEmpty()) {
            return Optional.empty();
        }
        String last = sums.get(sums.size() - 1);
        String subject = sums.size() == 1
                ? "sum of " + last + " rests "
                : "sums of " + String.join(", ", sums.subList(0, sums.size() - 1)) + " and " + last + " rest ";
        return Optional.of(
                "For " + DisplayFormatter.count(affected.size(), "component") + ", the " + subject + basis + ".");
    }
}
