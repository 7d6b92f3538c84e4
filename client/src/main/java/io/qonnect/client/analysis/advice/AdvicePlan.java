package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.ConsumptionEstimator;
import io.qonnect.client.analysis.whatif.PastDays;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.objective.ObjectiveCalculators;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The questions that are worth asking of one state of a federation, the most promising first. Immutable; runs no dry run. */
final class AdvicePlan {
    private final DryRunSnapshot state;
    private final Instant at;
    private final PastDays past;
    private final DryRunSnapshot averaged;
    private final Map<AppKey, Use> uses = new TreeMap<>();
    private final Map<AdviceQuestion, Set<AppKey>> questions = new LinkedHashMap<>();
    private final int clustersHash;

    /** Where the components of an application run, and what they use per hour. */
    private record Use(
            Wish wish, ApplicationSpec spec, Map<String, List<String>> places, EstimatedConsumption perHour) {
        /** Returns the clusters of the numbered slots. A lost site takes down only itself, and no precaution would help. */
        Stream<String> chosenClusters(@Nullable Decision decision) {
            return spec.components().stream()
                    .filter(component -> !SlotPlace.isAtSites(component, decision))
                    .flatMap(component -> clustersOf(component).stream());
        }

        private List<String> clustersOf(ComponentSpec component) {
            return places.getOrDefault(component.name(), List.of());
        }

        private boolean lacksCluster(ComponentSpec component) {
            Spread spread = component.spread();
            return clustersOf(component).size() < (spread == null ? 1 : spread.clusters());
        }

        boolean mayGain() {
            return spec.components().stream().anyMatch(this::lacksCluster)
                    || Saving.isPossible(perHour, objective -> spec.qos().weight(objective) > 0);
        }
    }

    AdvicePlan(DryRunSnapshot state, ValueHistory history, Instant now) {
        past = PastDays.of(state.situation(), history, now);
        averaged = past.averaged(state);
        this.state = state;
        at = now;
        ConsumptionEstimator estimator = new ConsumptionEstimator(averaged.situation(), now);
        state.situation()
                .wishes()
                .forEach((key, wish) -> wish.wanted()
                        .ifPresent(spec ->
                                uses.put(key, new Use(wish, spec, estimator.places(key), estimator.perHour(key)))));
        Map<String, ClusterRecords> members = state.members();
        clustersHash = members.values().stream()
                .map(cluster -> Objects.hash(cluster.registration(), cluster.hasReadyProfile()))
                .toList()
                .hashCode();
        members.values().removeIf(cluster -> !cluster.hasReadyProfile());
        // the kinds take turns, so that a reader with little time gets the largest of each
        addWeights();
        List<List<Map.Entry<AdviceQuestion, Set<AppKey>>>> kinds =
                List.of(losses(members.keySet()), rules(), cordons());
        int longest = kinds.stream().mapToInt(List::size).max().orElse(0);
        for (int i = 0; i < longest; i++) {
            for (List<Map.Entry<AdviceQuestion, Set<AppKey>>> kind : kinds) {
                if (i < kind.size()) {
                    questions.put(kind.get(i).getKey(), kind.get(i).getValue());
                }
            }
        }
    }

    private void addWeights() {
        uses.forEach((key, use) -> ObjectiveCalculators.weighted(use.spec().qos())
                .forEach(objective -> questions
                        .computeIfAbsent(new IdleWeightQuestion(objective), none -> new TreeSet<>())
                        .add(key)));
    }

    /** Returns a question for each ready cluster that runs something, the busiest first. */
    private List<Map.Entry<AdviceQuestion, Set<AppKey>>> losses(Set<String> ready) {
        Map<String, Set<AppKey>> hosted = new TreeMap<>();
        uses.forEach((key, use) -> use.chosenClusters(
                        state.situation().decisions().get(key))
                .filter(ready::contains)
                .forEach(cluster ->
                        hosted.computeIfAbsent(cluster, none -> new TreeSet<>()).add(key)));
        return hosted.entrySet().stream()
                .sorted(Comparator.comparingInt(cluster -> -cluster.getValue().size()))
                .map(cluster -> Map.<AdviceQuestion, Set<AppKey>>entry(
                        new ClusterLossQuestion(cluster.getKey()), cluster.getValue()))
                .toList();
    }

    /** Returns the questions on the rules of applications that could gain more than a trifle, the largest consumer first. */
    private List<Map.Entry<AdviceQuestion, Set<AppKey>>> rules() {
        Map<String, Double> total = scope(any -> true).perHour().byUnit();
        ToDoubleFunction<Use> share = use -> use.perHour().byUnit().entrySet().stream()
                .mapToDouble(amount -> amount.getValue() / total.getOrDefault(amount.getKey(), 1.0))
                .max()
                .orElse(0);
        return uses.values().stream()
                .filter(Use::mayGain)
                .sorted(Comparator.comparingDouble(share).reversed())
                .flatMap(use -> LiftedRuleQuestion.of(state, use.wish()).stream()
                        .map(question -> Map.entry(question, Set.of(use.wish().application()))))
                .toList();
    }

    private List<Map.Entry<AdviceQuestion, Set<AppKey>>> cordons() {
        return UncordonQuestion.clusters(state).stream()
                .map(cluster -> Map.<AdviceQuestion, Set<AppKey>>entry(new UncordonQuestion(cluster), uses.keySet()))
                .toList();
    }

    /** Returns the time of the state. Questions are asked for that time, at which its reports and readings are fresh. */
    Instant at() {
        return at;
    }

    AdviceInput input() {
        return new AdviceInput(state, past, averaged);
    }

    DryRunSnapshot state() {
        return state;
    }

    /** Returns each question with the applications that it concerns. */
    Map<AdviceQuestion, Set<AppKey>> questions() {
        return Collections.unmodifiableMap(questions);
    }

    /**
     * Returns a hash that changes with what people change and what the lead decides for a question: registrations,
     * readiness, tenants' clusters, versions and places. Prices and other readings are left out, since they change all the time.
     */
    int basisOf(AdviceQuestion question) {
        int hash = Objects.hash(clustersHash, past.days());
        for (AppKey key : questions.getOrDefault(question, Set.of())) {
            Use use = Objects.requireNonNull(uses.get(key));
            hash = Objects.hash(hash, key, use.wish().generation(), use.places(), state.clusterLimit(key.namespace()));
        }
        return hash;
    }

    AdviceScope scope(Predicate<AppKey> includes) {
        List<Use> own = uses.entrySet().stream()
                .filter(use -> includes.test(use.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        return new AdviceScope(
                includes,
                own.stream().map(Use::perHour).reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus),
                own.stream().mapToInt(use -> use.spec().components().size()).sum());
    }
}
