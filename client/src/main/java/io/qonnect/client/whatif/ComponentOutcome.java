package io.qonnect.client.whatif;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a hypothetical change on one component.
 *
 * @param move the move that the change causes; null = the component runs where it would run anyway, or nowhere
 * @param unplaced set if the change leaves the component without a suitable cluster; null otherwise
 * @param contested the clusters in which the component competes with other components for the remaining capacity
 * @param movesAnyway whether the component moves to the same cluster with and without the change
 */
record ComponentOutcome(
        ComponentKey component,
        WhatIfAnswer.@Nullable Move move,
        WhatIfAnswer.@Nullable Unplaced unplaced,
        List<WhatIfAnswer.Blocked> blocked,
        Set<String> contested,
        EstimatedConsumption before,
        EstimatedConsumption after,
        boolean movesAnyway) {

    /**
     * Returns the consumption with the change minus the consumption without it. An amount that is unknown in either the
     * old or the new cluster counts as unchanged, not as saved.
     */
    EstimatedConsumption change() {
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
        return remarks;
    }
}
