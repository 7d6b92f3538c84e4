package io.qonnect.planner.dryrun;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.joint.RoundTripTimeTable;
import io.qonnect.qos.explain.RelativeGainCalculator;
import io.qonnect.qos.filter.ClusterFilterChain;
import io.qonnect.qos.filter.Feasibility;
import io.qonnect.qos.filter.FilterInput;
import io.qonnect.qos.filter.MaxResourceRequest;
import io.qonnect.qos.sheet.MoveTargetPrefilter;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An application in {@link ScoreSimulator}: the inputs of its next score sheet, and the components that must be scored
 * again.
 */
final class DryRunScoringState {
    private final Wish wish;
    private final ApplicationSpec spec;
    private final Map<String, MaxResourceRequest> needs = new HashMap<>();
    private final Map<String, Set<String>> full = new TreeMap<>();
    private final Map<String, Duration> moveTimes = new HashMap<>();
    private final Map<String, ComponentScores> scores = new HashMap<>();
    private final Set<String> due = new HashSet<>();
    private final Map<String, String> chosen = new HashMap<>();

    /** Components for which another cluster was chosen during the dry run. */
    private final Set<String> moved = new HashSet<>();

    private final Map<String, Set<String>> lostToOthers = new TreeMap<>();
    private Map<String, Set<String>> present = Map.of();
    private boolean pending;
    private boolean awake;

    /** Whether nothing has changed since the application was found to need no score sheet. */
    private boolean unchanged;

    /** The clusters that may be worth a move according to {@link MoveTargetPrefilter}, by component. */
    private final Map<String, List<String>> offers = new HashMap<>();

    /** Whether the only change since the last score sheet is the free capacity of some cluster. */
    private boolean onlyCapacityChanged;

    /**
     * Creates the scoring state of an application.
     *
     * @param decision the application's newest decision; null = none
     */
    DryRunScoringState(Wish wish, @Nullable Decision decision) {
        this.wish = wish;
        this.spec = wish.wanted().orElseThrow();
        spec.components()
                .forEach(one -> needs.put(one.name(), new MaxResourceRequest(one.totalRequest(), one.onOneNode())));
        due.addAll(needs.keySet());
        if (decision != null) {
            decided(decision);
            decision.moves()
                    .forEach((component, move) -> Optional.ofNullable(move.seconds())
                            .ifPresent(seconds -> moveTimes.put(component, Duration.ofSeconds(seconds))));
        }
    }

    /** Reuses a score sheet that was computed elsewhere from the same inputs. */
    void adopt(ScoreSheet sheet) {
        sheet.components().forEach(one -> scores.put(one.component(), one));
        due.clear();
    }

    void decided(Decision decision) {
        Map<String, Set<String>> next = decision.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .collect(Collectors.groupingBy(Copy::component, Collectors.mapping(Copy::cluster, Collectors.toSet())));
        pending = !decision.pending().isEmpty();
        for (ClusterChoice choice : decision.choices()) {
            String before = chosen.put(choice.component(), choice.cluster());
            if (before != null && !before.equals(choice.cluster())) {
                moved.add(choice.component());
            }
        }
        if (!next.equals(present)) {
            for (String component : needs.keySet()) {
                // Rescore a component whose clusters changed. Also rescore a component without a copy, because its
                // score sheet must list the clusters in which the other components run.
                if (!next.containsKey(component) || !next.get(component).equals(present.get(component))) {
                    mark(component, false);
                }
            }
            present = next;
            offers.clear();
        }
    }

    void rescore(RescoreRequest rescore) {
        if (wish.generation() == rescore.generation()) {
            Stream.concat(full.keySet().stream(), rescore.full().keySet().stream())
                    .filter(needs::containsKey)
                    .forEach(component -> mark(component, false));
            full.clear();
            rescore.full().forEach((component, clusters) -> full.put(component, new TreeSet<>(clusters)));
        }
    }

    /**
     * Marks a component for scoring if a change of the cluster's capacity decides whether the component fits there.
     *
     * @param more whether capacity was freed; if so, a cluster that was left out as full is scored again
     */
    void onCapacityChanged(String cluster, Capacity before, Capacity after, boolean more) {
        needs.forEach((component, need) -> {
            boolean capacityFreed =
                    more && full.containsKey(component) && full.get(component).remove(cluster);
            boolean fitted = need.fitsIn(before);
            boolean fits = need.fitsIn(after);
            if (capacityFreed || fitted != fits) {
                mark(component, !pending);
            }
            if (fitted && !fits && wants(component, cluster)) {
                lostToOthers.computeIfAbsent(component, none -> new TreeSet<>()).add(cluster);
            }
        });
    }

    /**
     * Whether a component might move to a cluster: the component has no copy there, and its last score sheet ranks that
     * cluster above the component's current cluster.
     */
    private boolean wants(String component, String cluster) {
        Set<String> places = present.getOrDefault(component, Set.of());
        List<CandidateCluster> ranked = Optional.ofNullable(scores.get(component))
                .map(ComponentScores::candidates)
                .orElse(List.of());
        CandidateCluster offer = ranked.stream()
                .filter(one -> one.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
        if (offer == null || places.contains(cluster)) {
            return false;
        }
        if (moved.contains(component)) {
            return ranked.stream().takeWhile(one -> !one.equals(offer)).noneMatch(one -> isChosen(component, one));
        }
        return ranked.stream()
                .filter(one -> places.contains(one.cluster()))
                .allMatch(here -> ranked.indexOf(offer) < ranked.indexOf(here)
                        && (CandidateCluster.RANK.compare(offer, here) != 0
                                || offer.terms().isEmpty()
                                || RelativeGainCalculator.percent(offer, here) >= spec.minImprovementPercent()));
    }

    private boolean isChosen(String component, CandidateCluster candidate) {
        return candidate.cluster().equals(chosen.get(component));
    }

    /**
     * Returns, for each component, the preferred clusters that became too full for the component during the dry run.
     */
    Map<String, Set<String>> lostToOthers() {
        return lostToOthers;
    }

    /**
     * Marks the components for scoring that can run in a changed cluster, or could before the change. If some component
     * is waiting for a cluster, all are marked, because the reasons for rejecting the cluster may have changed.
     * Capacity changes go to {@link #onCapacityChanged} instead.
     */
    void profileChanged(@Nullable ClusterProfile before, ClusterProfile after) {
        offers.clear();
        for (ComponentSpec component : spec.components()) {
            if (scores.isEmpty()
                    || pending
                    || isFeasible(component, after)
                    || (before != null && isFeasible(component, before))) {
                mark(component.name(), false);
            }
        }
    }

    private boolean isFeasible(ComponentSpec component, ClusterProfile cluster) {
        boolean here = present.getOrDefault(component.name(), Set.of()).contains(cluster.cluster());
        return ClusterFilterChain.check(new FilterInput(component, spec.qos(), cluster, here))
                .feasibility()
                .equals(Feasibility.FEASIBLE);
    }

    private void mark(String component, boolean forCapacity) {
        onlyCapacityChanged = forCapacity && (onlyCapacityChanged || unchanged || due.isEmpty());
        due.add(component);
        unchanged = false;
    }

    /** Marks the application as needing a score sheet, even if no cluster offers an improvement. */
    void wake() {
        awake = true;
        unchanged = false;
    }

    /**
     * Whether the application must be scored again. Some input must have changed since it was last scored. To save
     * time, the change must also matter: the leader needs up-to-date scores, a component is waiting for a cluster,
     * round-trip times affect the placement, or a component could move.
     */
    boolean isDue(MoveTargetPrefilter prefilter, Map<String, ClusterProfile> profiles) {
        if (due.isEmpty() || unchanged) {
            return false;
        }
        boolean needed = scores.isEmpty() ? awake : !onlyCapacityChanged || !moved.isEmpty();
        unchanged = !needed
                && !pending
                && !RoundTripTimeTable.affects(spec)
                && spec.components().stream().noneMatch(component -> mayMove(component, prefilter, profiles));
        return !unchanged;
    }

    private boolean mayMove(
            ComponentSpec component, MoveTargetPrefilter prefilter, Map<String, ClusterProfile> profiles) {
        Set<String> places = present.getOrDefault(component.name(), Set.of());
        ClusterProfile here =
                places.size() == 1 ? profiles.get(places.iterator().next()) : null;
        if (here == null || !isFeasible(component, here)) {
            return true;
        }
        MaxResourceRequest need = Objects.requireNonNull(needs.get(component.name()));
        return offers
                .computeIfAbsent(component.name(), name -> prefilter.possibleOffers(spec, component, here.cluster()))
                .stream()
                .flatMap(cluster -> Stream.ofNullable(profiles.get(cluster)))
                .anyMatch(cluster -> need.fitsIn(cluster.capacity()) && isFeasible(component, cluster));
    }

    boolean isDueOnlyForCapacity() {
        return onlyCapacityChanged;
    }

    /** Returns the score sheet, after scoring the components that are due. */
    ScoreSheet sheet(Collection<ClusterProfile> profiles, Instant now, Map<String, Set<String>> changedValues) {
        ApplicationSpec partialSpec = new ApplicationSpec(
                spec.components().stream()
                        .filter(one -> due.contains(one.name()))
                        .toList(),
                spec.qos(),
                spec.tolerationSeconds(),
                spec.fencing(),
                spec.minImprovementPercent(),
                spec.cooldownSeconds(),
                null);
        adopt(Scorer.score(request(partialSpec, profiles, now, changedValues)));
        return new ScoreSheet(
                wish.application(),
                wish.generation(),
                0,
                spec.qos().algorithm(),
                false,
                spec.components().stream().map(one -> scores.get(one.name())).toList());
    }

    ScoreRequest request(
            ApplicationSpec applicationSpec,
            Collection<ClusterProfile> profiles,
            Instant now,
            Map<String, Set<String>> changedValues) {
        return new ScoreRequest(
                wish.application(),
                wish.generation(),
                applicationSpec,
                profiles,
                0,
                present,
                full,
                new ScoringTimeContext(now, moveTimes, changedValues));
    }
}
