package io.qonnect.client.analysis.whatif;

import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.changes.dryrun.simulation.DryRunFinalState;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.traffic.TrafficFlow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the final placements of two dry runs, one with a hypothetical change and one without it. */
final class PlacementComparison {
    private final DryRunInput input;
    private final DryRunInput changed;
    private final DryRunFinalState without;
    private final DryRunFinalState with;
    private final Collection<String> drained;
    private final MoveExplainer reasons;
    private final PlacementCharger chargesWithout;
    private final PlacementCharger chargesWith;
    private final Set<String> contested = new HashSet<>();
    private final Instant now;

    /** The days over which amounts are averaged; null = they are those of the present hour. */
    private final @Nullable PastDays past;

    PlacementComparison(
            DryRunInput input,
            DryRunInput changed,
            DryRunFinalState without,
            DryRunFinalState with,
            Collection<String> drained,
            Instant now,
            @Nullable PastDays past) {
        this.now = now;
        this.past = past;
        this.input = input;
        this.changed = changed;
        this.without = without;
        this.with = with;
        this.drained = drained;
        with.outrun()
                .forEach((component, clusters) -> clusters.stream()
                        .filter(cluster -> !SlotPlace.running(
                                        with.decisions().get(component.application()), component.component())
                                .containsValue(cluster))
                        .forEach(contested::add));
        this.reasons = new MoveExplainer(input, changed, now);
        ScoreCore running = PlacementCharger.runningPods(input);
        this.chargesWithout = new PlacementCharger(running, without.profiles());
        this.chargesWith = new PlacementCharger(running, with.profiles());
    }

    List<ComponentOutcome> outcomes() {
        List<ComponentOutcome> outcomes = new ArrayList<>();
        with.decisions().forEach((key, decision) -> {
            Wish wish = changed.wishes().get(key);
            Optional.ofNullable(wish).flatMap(Wish::wanted).ifPresent(spec -> {
                Map<String, List<TrafficOutcome>> traffic = traffic(key, spec, decision);
                // Jobs with a deadline run for hours, so no lasting rate follows from their place
                spec.components().stream()
                        .filter(component -> past == null || component.run() == null)
                        .forEach(component -> outcomes.add(outcome(
                                key, spec, component, decision, traffic.getOrDefault(component.name(), List.of()))));
            });
        });
        return outcomes;
    }

    /** Returns what the traffic of an application costs, by calling component. */
    private Map<String, List<TrafficOutcome>> traffic(AppKey key, ApplicationSpec spec, Decision decision) {
        List<TrafficFlow> flows = TrafficFlow.of(spec, decision.traffic());
        if (flows.isEmpty()) {
            return Map.of();
        }
        Map<String, List<String>> before = places(spec, without.decisions().get(key));
        // what finds no place is counted in its old cluster
        Map<String, List<String>> after = new HashMap<>(before);
        after.putAll(places(spec, decision));
        return flows.stream()
                .collect(Collectors.groupingBy(
                        TrafficFlow::caller,
                        Collectors.mapping(
                                flow -> new TrafficOutcome(
                                        chargesWithout.traffic(key, flow, before),
                                        chargesWith.traffic(key, flow, after)),
                                Collectors.toList())));
    }

    /** Returns the clusters of each component that has any: those of its numbered slots in their order, then its sites. */
    static Map<String, List<String>> places(ApplicationSpec spec, @Nullable Decision decision) {
        Map<String, List<String>> places = new HashMap<>();
        for (ComponentSpec component : spec.components()) {
            places.put(
                    component.name(),
                    Stream.concat(
                                    SlotPlace.running(decision, component.name()).values().stream(),
                                    SlotPlace.sites(decision, component.name()).stream())
                            .toList());
        }
        places.values().removeIf(List::isEmpty);
        return places;
    }

    private ComponentOutcome outcome(
            AppKey key,
            ApplicationSpec spec,
            ComponentSpec component,
            Decision decision,
            List<TrafficOutcome> traffic) {
        String name = component.name();
        Map<Slot, String> today = SlotPlace.running(input.decisions().get(key), name);
        Map<Slot, String> unchanged = SlotPlace.running(without.decisions().get(key), name);
        Map<Slot, String> after = SlotPlace.running(decision, name);
        List<SlotPlace> slots = SlotPlace.pair(name, SlotPlace.numberedSlots(decision, name), unchanged, after);
        List<WhatIfAnswer.Blocked> blocked = blocked(key, name, decision);
        List<WhatIfAnswer.Move> moves = new ArrayList<>();
        List<WhatIfAnswer.Unplaced> unplaced = new ArrayList<>();
        List<PodOutcome> pods = new ArrayList<>();
        boolean movesAnyway = false;
        for (SlotPlace place : slots) {
            String from = place.from();
            String to = place.to();
            String number = slots.size() > 1 ? SlotStatus.nameOf(place.slot()) : null;
            String present = presentCluster(place, today);
            boolean moved = to != null && runs(to) && !to.equals(from);
            if (to != null && moved) {
                moves.add(new WhatIfAnswer.Move(
                        key, name, from, to, reasons.of(key, spec, component, decision, place, present), number));
            }
            if (isWorse(key, decision, place) && blocked.isEmpty()) {
                List<String> remaining = after.values().stream()
                        .filter(other -> runs(other) && !other.equals(to))
                        .toList();
                unplaced.add(new WhatIfAnswer.Unplaced(
                        key, name, from, whyLeft(decision, place.slot(), from + " is lost"), number, remaining));
            }
            Charge old = chargesWithout.pods(key, component, from);
            Charge next = chargesWith.pods(key, component, to == null ? from : to);
            if (past != null
                    && past.vary()
                    && moved
                    && from != null
                    && to != null
                    && FollowingCharger.follows(spec, component, decision)) {
                old = FollowingCharger.perHour(input.scoreRequest(key, now), name, from, old, past);
                next = FollowingCharger.perHour(changed.scoreRequest(key, now), name, to, next, past);
            }
            pods.add(new PodOutcome(old, next, !moved || from != null));
            movesAnyway |= !moved && to != null && runs(to) && present != null && !present.equals(from);
        }
        pods.addAll(podsAtSites(key, component, decision));
        Set<String> races = new TreeSet<>(with.outrun().getOrDefault(key.component(name), Set.of()));
        races.removeAll(without.outrun().getOrDefault(key.component(name), Set.of()));
        races.removeAll(after.values());
        moves.stream().map(WhatIfAnswer.Move::to).filter(contested::contains).forEach(races::add);
        return new ComponentOutcome(
                key.component(name),
                moves,
                unplaced,
                sites(key, name, decision),
                blocked,
                races,
                pods,
                traffic,
                movesAnyway);
    }

    private boolean runs(String cluster) {
        return !changed.lost().contains(cluster);
    }

    /** Returns the cluster that a slot has now; null = none. */
    private static @Nullable String presentCluster(SlotPlace place, Map<Slot, String> today) {
        return Stream.of(place.to(), place.from())
                .filter(cluster -> cluster != null && today.containsValue(cluster))
                .findFirst()
                .orElseGet(() -> today.get(place.slot()));
    }

    /** Whether the change leaves a slot without a cluster, or in one that it should leave. */
    private boolean isWorse(AppKey key, Decision decision, SlotPlace place) {
        Slot slot = place.slot();
        if (place.to() != null && runs(place.to())) {
            Decision unchanged = without.decisions().get(key);
            return decision.pending(slot) != null && (unchanged == null || unchanged.pending(slot) == null);
        }
        ClusterChoice choice = decision.choice(slot);
        return place.from() != null && (choice == null || choice.done() == null);
    }

    /** Returns how the sites of a component change; null = they do not, or it has none. */
    private WhatIfAnswer.@Nullable Sites sites(AppKey key, String component, Decision decision) {
        Decision unchanged = without.decisions().get(key);
        SiteChanges sites = SiteChanges.of(component, unchanged, decision, changed.lost());
        boolean same = unchanged != null && sites.equals(SiteChanges.of(component, unchanged, unchanged, Set.of()));
        return same || sites.exceptions().isEmpty() ? null : new WhatIfAnswer.Sites(key, component, sites);
    }

    private List<PodOutcome> podsAtSites(AppKey key, ComponentSpec component, Decision decision) {
        Set<String> before = SlotPlace.sites(without.decisions().get(key), component.name());
        Set<String> after = SlotPlace.sites(decision, component.name());
        return Stream.concat(before.stream(), after.stream())
                .distinct()
                .map(site -> new PodOutcome(
                        before.contains(site) ? chargesWithout.pods(key, component, site) : Charge.NONE,
                        after.contains(site) ? chargesWith.pods(key, component, site) : Charge.NONE,
                        before.contains(site) && after.contains(site)))
                .toList();
    }

    private List<WhatIfAnswer.Blocked> blocked(AppKey key, String component, Decision decision) {
        List<WhatIfAnswer.Blocked> blocked = new ArrayList<>();
        for (Copy copy : decision.copiesOf(component)) {
            if (drained.contains(copy.cluster())) {
                String otherwise = copy.state() == CopyState.Retired
                        ? "its removal waits until " + copy.cluster() + " answers"
                        : copy.state() == CopyState.Draining
                                ? "its old copy stays until the Jobs that run there have finished"
                                : copy.reason();
                blocked.add(new WhatIfAnswer.Blocked(
                        key, component, copy.cluster(), whyLeft(decision, copy.slot(), otherwise)));
            }
        }
        decision.kept().stream()
                .filter(kept -> kept.component().equals(component)
                        && drained.contains(kept.cluster())
                        && !decision.isOldCopy(kept))
                .forEach(kept -> blocked.add(new WhatIfAnswer.Blocked(
                        key, component, kept.cluster(), "it left its data there, in its PVCs " + kept.claims())));
        return blocked;
    }

    private static String whyLeft(Decision decision, Slot slot, String otherwise) {
        PendingComponent pending = decision.pending(slot);
        return pending == null ? otherwise : pending.message();
    }
}
