package io.qonnect.client.analysis.whatif;

import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.traffic.TrafficFlow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Estimates what applications use per hour in given clusters at the present values, without a dry run. */
public final class ConsumptionEstimator {
    private final DryRunInput input;

    private final PlacementCharger charger;

    /**
     * What an application uses per hour now, and what it would use after a change. An amount that is unknown for one of its
     * components before or after is left out of both, so that a gap in the values does not look like a saving.
     */
    public record Comparison(EstimatedConsumption before, EstimatedConsumption after) {}

    public ConsumptionEstimator(DryRunInput input, Instant now) {
        this.input = input;
        Map<String, ClusterProfile> profiles = new HashMap<>();
        input.clusters()
                .forEach((name, cluster) -> Optional.ofNullable(cluster.profile())
                        .ifPresent(profile -> profiles.put(name, profile.at(now))));
        charger = new PlacementCharger(PlacementCharger.runningPods(input), profiles);
    }

    /** Returns the clusters of each component of an application that has any. */
    public Map<String, List<String>> places(AppKey application) {
        return CurrentSpec.of(application, input.wishes())
                .map(spec -> PlacementComparison.places(spec, input.decisions().get(application)))
                .orElse(Map.of());
    }

    /** Returns what an application uses per hour where it runs. */
    public EstimatedConsumption perHour(AppKey application) {
        return sum(pods(application, places(application))).plus(traffic(application, places(application)));
    }

    /** Compares what an application uses now with what a new version would use in the places that its dry run has found. */
    public static Comparison compare(DryRunSnapshot state, Wish next, List<DryRunResult.Place> places, Instant now) {
        AppKey key = next.application();
        DryRunInput input = state.narrowedTo(Set.of(key)).situation();
        Map<String, List<String>> present = new HashMap<>();
        Map<String, List<String>> future = new HashMap<>();
        for (DryRunResult.Place place : places) {
            List<String> from = present.computeIfAbsent(place.component(), none -> new ArrayList<>());
            List<String> to = future.computeIfAbsent(place.component(), none -> new ArrayList<>());
            Optional.ofNullable(place.now()).ifPresent(from::add);
            Optional.ofNullable(place.then()).ifPresent(to::add);
            SiteChanges changes = place.sites();
            if (changes != null) {
                Set<String> sites = SlotPlace.sites(input.decisions().get(key), place.component());
                from.addAll(sites);
                changes.clusters(SiteChanges.Kind.Stops).forEach(sites::remove);
                to.addAll(sites);
                to.addAll(changes.clusters(SiteChanges.Kind.Starts));
            }
        }
        ConsumptionEstimator before = new ConsumptionEstimator(input, now);
        ConsumptionEstimator after = new ConsumptionEstimator(
                input.with(input.accepted(key, next.wanted().orElseThrow())), now);
        List<EstimatedConsumption> podsBefore = before.pods(key, present);
        List<EstimatedConsumption> podsAfter = after.pods(key, future);
        Predicate<String> known = unit -> Stream.concat(podsBefore.stream(), podsAfter.stream())
                .allMatch(use -> use.byUnit().containsKey(unit));
        return new Comparison(
                only(known, sum(podsBefore).plus(before.traffic(key, present))),
                only(known, sum(podsAfter).plus(after.traffic(key, future))));
    }

    /** Returns the use of each copy that runs pods. */
    private List<EstimatedConsumption> pods(AppKey application, Map<String, List<String>> places) {
        return CurrentSpec.of(application, input.wishes()).stream()
                .flatMap(spec -> spec.components().stream())
                .filter(component -> !EntrySplitter.isSplitOff(component))
                .flatMap(component -> places.getOrDefault(component.name(), List.of()).stream()
                        .filter(cluster -> !charger.isAsleep(application, component, cluster))
                        .map(cluster ->
                                charger.pods(application, component, cluster).total()))
                .toList();
    }

    private EstimatedConsumption traffic(AppKey application, Map<String, List<String>> places) {
        Decision decision = input.decisions().get(application);
        return sum(CurrentSpec.of(application, input.wishes()).stream()
                .flatMap(spec -> TrafficFlow.of(spec, decision == null ? List.of() : decision.traffic()).stream())
                .map(flow -> new EstimatedConsumption(
                        charger.traffic(application, flow, places).money(), null, null))
                .toList());
    }

    private static EstimatedConsumption only(Predicate<String> units, EstimatedConsumption all) {
        return sum(all.byUnit().entrySet().stream()
                .filter(amount -> units.test(amount.getKey()))
                .map(amount -> EstimatedConsumption.of(amount.getKey(), amount.getValue()))
                .toList());
    }

    private static EstimatedConsumption sum(List<EstimatedConsumption> parts) {
        return parts.stream().reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }
}
