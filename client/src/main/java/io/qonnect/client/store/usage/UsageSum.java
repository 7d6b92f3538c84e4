package io.qonnect.client.store.usage;

import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord.Total;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.TrafficUse;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds up the totals of one application. */
final class UsageSum {
    private record FixedKey(String group, String unit) {}

    private final Map<SavingPart, EstimatedConsumption> savedBy = new EnumMap<>(SavingPart.class);
    private final Map<FixedKey, FixedClusterSum> fixed = new LinkedHashMap<>();
    private EstimatedConsumption used = EstimatedConsumption.NONE;
    private EstimatedConsumption baseline = EstimatedConsumption.NONE;
    private TrafficUse traffic = TrafficUse.NONE;
    private TrafficUse baselineTraffic = TrafficUse.NONE;
    private Map<String, Set<String>> unknown = Map.of();
    private UsageNotes notes = UsageNotes.NONE;
    private double seconds;

    /** Like {@link #add}, but only what was used and saved against the first cluster. */
    void addAmounts(Total total, double counted) {
        double share = counted / total.seconds();
        EstimatedConsumption stayed = Objects.requireNonNullElse(total.baseline(), total.used());
        seconds += counted;
        used = used.plus(total.used().times(share));
        baseline = baseline.plus(stayed.times(share));

        // an earlier release neither divided the saving nor compared with fixed clusters
        Map<SavingPart, EstimatedConsumption> parts = total.savedBy().isEmpty() && total.baseline() != null
                ? Map.of(SavingPart.unclassified, stayed.minus(total.used()))
                : total.savedBy();
        parts.forEach((part, amounts) -> savedBy.merge(part, amounts.times(share), EstimatedConsumption::plus));
    }

    /** Adds the last {@code counted} seconds of a total, as a proportional share of it. */
    UsageSum add(Total total, double counted) {
        addAmounts(total, counted);
        double share = counted / total.seconds();
        traffic = traffic.plus(
                Objects.requireNonNullElse(total.traffic(), TrafficUse.NONE).times(share));
        baselineTraffic = baselineTraffic.plus(Objects.requireNonNullElse(total.baselineTraffic(), TrafficUse.NONE)
                .times(share));
        unknown = UsageNotes.union(unknown, total.unknown());
        notes = notes.plus(Objects.requireNonNullElse(total.notes(), UsageNotes.NONE));

        if (total.fixed().isEmpty() && (total.notes() == null || !total.notes().spread())) {
            Set<String> quantities = total.used().byUnit().keySet().stream()
                    .map(EstimatedConsumption::quantityOf)
                    .collect(Collectors.toSet());
            notes = notes.plus(UsageNotes.ofFixedClusters(quantities, Set.of()));
        }
        total.fixed()
                .forEach(period -> fixed.computeIfAbsent(
                                new FixedKey(period.group(), period.unit()),
                                key -> new FixedClusterSum(key.group(), key.unit()))
                        .add(period, share));
        return this;
    }

    /** Returns the sum as one total, which lists no more fixed clusters than the longest of its parts. */
    Total total(AppKey application) {
        return new Total(
                application,
                seconds,
                used,
                baseline.equals(used) ? null : baseline,
                unknown,
                savedBy,
                traffic,
                baselineTraffic,
                fixed.values().stream().map(FixedClusterSum::shortened).toList(),
                notes());
    }

    Map<String, Set<String>> unknown() {
        return unknown;
    }

    UsageNotes notes() {
        return fixed.values().stream()
                .map(sum -> UsageNotes.ofFixedClusters(
                        sum.hasCandidate() ? Set.of() : Set.of(sum.quantity()), sum.passedOver()))
                .reduce(notes, UsageNotes::plus);
    }

    /** Returns the line of the application, without a rate per month. */
    Savings.Line line(String name, Map<MoveCause, Integer> moves, Duration uncounted) {
        EstimatedConsumption saved = baseline.minus(used);
        Map<SavingPart, EstimatedConsumption> parts = new EnumMap<>(SavingPart.class);
        for (SavingPart part : EnumSet.complementOf(EnumSet.of(SavingPart.UNKNOWN))) {
            parts.put(part, saved.map(amount -> 0).plus(savedBy.getOrDefault(part, EstimatedConsumption.NONE)));
        }
        BestFixed bestFixed = fixed.values().stream()
                .flatMap(sum -> BestFixed.of(sum.whole()).stream())
                .reduce(BestFixed.NONE, BestFixed::plus);
        return new Savings.Line(
                name,
                used,
                baseline,
                saved,
                moves.values().stream().mapToInt(Integer::intValue).sum(),
                uncounted.toSeconds(),
                new TreeMap<>(moves),
                parts,
                traffic,
                baselineTraffic,
                bestFixed,
                null);
    }
}
