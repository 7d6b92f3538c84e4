package io.qonnect.client.whatif;

import io.qonnect.client.dryrun.simulation.DryRunFinalState;
import io.qonnect.client.dryrun.simulation.DryRunInput;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.traffic.TrafficFlow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

    PlacementComparison(
            DryRunInput input,
            DryRunInput changed,
            DryRunFinalState without,
            DryRunFinalState with,
            Collection<String> drained,
            Instant now) {
        this.input = input;
        this.changed = changed;
        this.without = without;
        this.with = with;
        this.drained = drained;
        with.outrun()
                .forEach((component, clusters) -> clusters.stream()
                        .filter(cluster -> !cluster.equals(
                                place(with.decisions().get(component.application()), component.component())))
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
                spec.components()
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
        Map<String, String> before = places(spec, without.decisions().get(key));
        // what finds no place is counted in its old cluster
        Map<String, String> after = new HashMap<>(before);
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

    static Map<String, String> places(ApplicationSpec spec, @Nullable Decision decision) {
        Map<String, String> places = new HashMap<>();
        spec.components()
                .forEach(component -> Optional.ofNullable(place(decision, component.name()))
                        .ifPresent(cluster -> places.put(component.name(), cluster)));
        return places;
    }

    private ComponentOutcome outcome(
            AppKey key,
            ApplicationSpec spec,
            ComponentSpec component,
            Decision decision,
            List<TrafficOutcome> traffic) {
        String name = component.name();
        Decision baselineDecision = without.decisions().get(key);
        String today = place(input.decisions().get(key), name);
        String from = place(baselineDecision, name);
        String to = place(decision, name);
        boolean runs = to != null && !changed.lost().contains(to);
        WhatIfAnswer.Move move = to == null || !runs || to.equals(from)
                ? null
                : new WhatIfAnswer.Move(
                        key, name, from, to, reasons.of(key, spec, component, decision, today, from, to));
        List<WhatIfAnswer.Blocked> blocked = blocked(key, name, decision);
        boolean worse = runs
                ? decision.pending(name) != null && (baselineDecision == null || baselineDecision.pending(name) == null)
                : from != null && !isDone(decision, name);
        WhatIfAnswer.Unplaced unplaced = worse && blocked.isEmpty()
                ? new WhatIfAnswer.Unplaced(key, name, from, whyLeft(decision, name, from + " is lost"))
                : null;
        Set<String> races = new TreeSet<>(with.outrun().getOrDefault(key.component(name), Set.of()));
        races.removeAll(without.outrun().getOrDefault(key.component(name), Set.of()));
        races.remove(Objects.requireNonNullElse(to, ""));
        if (move != null && contested.contains(move.to())) {
            races.add(move.to());
        }
        return new ComponentOutcome(
                key.component(name),
                move,
                unplaced,
                blocked,
                races,
                chargesWithout.pods(key, component, from),
                chargesWith.pods(key, component, to == null ? from : to),
                traffic,
                move == null && runs && today != null && !today.equals(from));
    }

    /** Returns the cluster in which a component serves or starts; null = none. */
    static @Nullable String place(@Nullable Decision decision, String component) {
        return decision == null
                ? null
                : decision.copiesOf(component).stream()
                        .filter(copy -> copy.state() == CopyState.Serving || copy.state() == CopyState.Preparing)
                        .min(Comparator.comparing(copy -> copy.state() != CopyState.Serving))
                        .map(Copy::cluster)
                        .orElse(null);
    }

    private static boolean isDone(Decision decision, String component) {
        ClusterChoice choice = decision.choice(component);
        return choice != null && choice.done() != null;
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
                        key, component, copy.cluster(), whyLeft(decision, component, otherwise)));
            }
        }
        decision.kept().stream()
                .filter(kept -> kept.component().equals(component) && drained.contains(kept.cluster()))
                .forEach(kept -> blocked.add(new WhatIfAnswer.Blocked(
                        key, component, kept.cluster(), "it left its data there, in its claims " + kept.claims())));
        return blocked;
    }

    private static String whyLeft(Decision decision, String component, String otherwise) {
        PendingComponent pending = decision.pending(component);
        return pending == null ? otherwise : pending.message();
    }
}
