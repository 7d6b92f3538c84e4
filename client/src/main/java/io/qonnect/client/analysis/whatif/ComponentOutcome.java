package io.qonnect.client.analysis.whatif;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.Charge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a hypothetical change on one component.
 *
 * @param moves the moves that the change causes, one for each numbered slot at most
 * @param unplaced the slots that the change leaves without a suitable cluster
 * @param sites null = the component has no sites, or the change leaves them alone
 * @param contested the clusters in which the component competes with other components for the remaining capacity
 * @param pods one for each numbered slot and site
 * @param traffic the connections on which the component calls
 * @param movesAnyway whether a slot moves to the same cluster with and without the change
 */
record ComponentOutcome(
        ComponentKey component,
        List<WhatIfAnswer.Move> moves,
        List<WhatIfAnswer.Unplaced> unplaced,
        WhatIfAnswer.@Nullable Sites sites,
        List<WhatIfAnswer.Blocked> blocked,
        Set<String> contested,
        List<PodOutcome> pods,
        List<TrafficOutcome> traffic,
        boolean movesAnyway) {

    EstimatedConsumption before() {
        return sum(copy -> copy.before().total(), TrafficOutcome::moneyBefore);
    }

    EstimatedConsumption after() {
        return sum(copy -> copy.after().total(), TrafficOutcome::moneyAfter);
    }

    private EstimatedConsumption sum(
            Function<PodOutcome, EstimatedConsumption> ofPods,
            Function<TrafficOutcome, EstimatedConsumption> ofTraffic) {
        return Stream.concat(pods.stream().map(ofPods), traffic.stream().map(ofTraffic))
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }

    /**
     * Returns the consumption with the change minus the consumption without it. An amount that is unknown in either the
     * old or the new cluster counts as unchanged, not as saved.
     */
    EstimatedConsumption change() {
        return sum(PodOutcome::change, TrafficOutcome::change);
    }

    private boolean isKnownOnOneSide() {
        return pods.stream().anyMatch(PodOutcome::isKnownOnOneSide);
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
        if (all.stream().flatMap(one -> one.unplaced().stream()).anyMatch(slot -> slot.from() != null)) {
            remarks.add("What finds no place is counted in its old cluster, not as a saving.");
        }
        remarks.addAll(TrafficOutcome.remarks(
                all.stream().flatMap(one -> one.traffic().stream()).toList()));
        doubt(all, Charge::estimated, "on estimates").ifPresent(remarks::add);
        doubt(all, Charge::stale, "on the last values of sources that have stopped sending readings")
                .ifPresent(remarks::add);
        return remarks;
    }

    /** Returns a sentence that names the sums which rest on doubtful values; empty = none does. */
    private static Optional<String> doubt(
            List<ComponentOutcome> all, Function<Charge, Set<Charge.Quantity>> doubtful, String basis) {
        List<List<Charge.Quantity>> affected = all.stream()
                .map(one -> one.pods().stream()
                        .flatMap(copy -> Stream.of(copy.before(), copy.after()))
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
        String last = sums.getLast();
        String subject = sums.size() == 1
                ? "sum of " + last + " rests "
                : "sums of " + String.join(", ", sums.subList(0, sums.size() - 1)) + " and " + last + " rest ";
        return Optional.of(
                "For " + DisplayFormatter.count(affected.size(), "component") + ", the " + subject + basis + ".");
    }
}
