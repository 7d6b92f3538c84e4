package io.qonnect.client.analysis.scan;

import io.qonnect.client.analysis.scan.ScanReport.Goal;
import io.qonnect.client.analysis.scan.ScanReport.Row;
import io.qonnect.client.store.usage.MonthlyRate;
import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.planner.capacity.Fit;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Charges workloads as Score does, and fits them as the lead does. Room goes to the largest gains first, and is given away once. */
public final class ScanPlanner {
    /** The share by which two amounts may differ from rounding alone. */
    private static final double ROUNDING = 1e-9;

    private final Map<String, ClusterProfile> profiles = new LinkedHashMap<>();
    private final Map<String, FreeCapacity> room = new HashMap<>();

    /** A workload with its monthly charge in each cluster. */
    private record Charged(
            String cluster,
            String name,
            ComponentSpec component,
            List<String> pins,
            Map<String, EstimatedConsumption> charges) {
        EstimatedConsumption in(@Nullable String other) {
            return charges.getOrDefault(other, EstimatedConsumption.NONE);
        }

        /** Returns the saving in the units that both clusters know, so that an unknown amount does not look like a saving. */
        EstimatedConsumption savedIn(@Nullable String other) {
            Map<String, Double> there = in(other).byUnit();
            return sum(in(cluster).byUnit().entrySet().stream()
                    .flatMap(here -> Stream.ofNullable(there.get(here.getKey()))
                            .map(amount -> EstimatedConsumption.of(
                                    here.getKey(),
                                    Math.abs(here.getValue() - amount) <= ROUNDING * amount
                                            ? 0
                                            : here.getValue() - amount))));
        }

        /** Returns the other clusters that can be compared, with the gain of each, the best first. */
        List<Map.Entry<String, Double>> gains(Goal goal) {
            return charges.keySet().stream()
                    .filter(other -> !other.equals(cluster))
                    .flatMap(other -> (goal == Goal.cost
                                    ? savedIn(other).money().values().stream()
                                    : Stream.ofNullable(savedIn(other).grams()))
                            .map(gain -> Map.entry(other, gain)))
                    .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                    .toList();
        }
    }

    private record Ranked(Charged workload, List<Map.Entry<String, Double>> gains) {}

    private ScanPlanner() {}

    /**
     * Returns the report.
     *
     * @param prices the prices of nodes by cluster and instance type
     * @param wanted null = cost if any two clusters have prices in one currency, and carbon otherwise
     */
    public static ScanReport plan(
            List<ScannedCluster> clusters,
            Map<String, Map<String, String>> prices,
            @Nullable Goal wanted,
            Instant now) {
        ScanPlanner planner = new ScanPlanner();
        for (ScannedCluster cluster : clusters) {
            planner.profiles.put(
                    cluster.name(),
                    cluster.profile(
                            "cluster-" + planner.profiles.size(), prices.getOrDefault(cluster.name(), Map.of()), now));
            planner.room.put(cluster.name(), cluster.room(now));
        }
        List<Charged> all = clusters.stream().flatMap(planner::charge).toList();
        boolean comparesCost =
                all.stream().anyMatch(one -> !one.gains(Goal.cost).isEmpty());
        return planner.placeAll(all, Objects.requireNonNullElse(wanted, comparesCost ? Goal.cost : Goal.carbon));
    }

    private Stream<Charged> charge(ScannedCluster cluster) {
        ChargeCalculator calculator = new ChargeCalculator(profiles.values());
        return cluster.workloads().entrySet().stream().map(group -> {
            ComponentSpec component = ScannedWorkload.asComponent(group.getValue());
            Demand demand = Demand.of(component);
            Map<String, EstimatedConsumption> charges = new LinkedHashMap<>();
            profiles.forEach((name, profile) -> charges.put(
                    name, MonthlyRate.ofHour(calculator.perHour(demand, profile).total())));
            return new Charged(
                    cluster.name(),
                    group.getKey(),
                    component,
                    group.getValue().stream()
                            .flatMap(one -> one.pins().stream())
                            .distinct()
                            .toList(),
                    charges);
        });
    }

    private ScanReport placeAll(List<Charged> all, Goal goal) {
        List<Ranked> order = all.stream()
                .map(one -> new Ranked(one, one.gains(goal)))
                .sorted(Comparator.comparing((Ranked one) -> !one.workload.pins.isEmpty())
                        .thenComparingDouble(one ->
                                one.gains.isEmpty() ? 0 : -one.gains.get(0).getValue()))
                .toList();
        List<Row> rows = new ArrayList<>();
        EstimatedConsumption saved = EstimatedConsumption.NONE;
        for (Ranked ranked : order) {
            Row row = place(ranked);
            rows.add(row);
            if (row.moves()) {
                saved = saved.plus(ranked.workload.savedIn(row.other()));
            }
        }
        return new ScanReport(goal, sum(rows.stream().map(Row::here)), saved, rows);
    }

    private Row place(Ranked ranked) {
        Charged workload = ranked.workload;
        PodSet pods = PodSet.of(workload.component);
        Optional<Map.Entry<String, Double>> best =
                ranked.gains.stream().filter(gain -> fits(pods, gain.getKey())).findFirst();
        String other = best.map(Map.Entry::getKey).orElse(null);
        boolean moves = workload.pins.isEmpty()
                && best.filter(gain -> gain.getValue() > 0).isPresent();
        if (moves) {
            room.computeIfPresent(other, (name, free) -> free.minus(pods));
        }
        return new Row(
                workload.cluster,
                workload.name,
                workload.component.totalRequest(),
                workload.in(workload.cluster),
                workload.pins,
                other,
                workload.in(other),
                moves);
    }

    private boolean fits(PodSet pods, String cluster) {
        return room.getOrDefault(cluster, FreeCapacity.NOTHING)
                .bind(pods)
                .filter(bindings -> bindings.stream().noneMatch(one -> one.start() == Fit.Start.ByPreemption))
                .isPresent();
    }

    private static EstimatedConsumption sum(Stream<EstimatedConsumption> parts) {
        return parts.reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }
}
