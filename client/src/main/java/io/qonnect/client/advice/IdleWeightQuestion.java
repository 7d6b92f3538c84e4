package io.qonnect.client.advice;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.client.whatif.WhatIfAnswer;
import io.qonnect.client.whatif.WhatIfEvaluator;
import io.qonnect.client.whatif.WhatIfQuestion;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.ClusterFilterChain;
import io.qonnect.qos.filter.Feasibility;
import io.qonnect.qos.filter.FilterInput;
import io.qonnect.qos.objective.ObjectiveCalculator;
import io.qonnect.qos.objective.ObjectiveCalculators;
import io.qonnect.qos.traffic.TrafficFlow;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks whether applications weigh an objective for which none of their clusters has a value. */
record IdleWeightQuestion(Objective objective) implements AdviceQuestion {
    /** The metric that an objective lacks, and the noun for its value. */
    private record Missing(String noun, String field) {}

    private static final Map<Objective, Missing> MISSING = Map.of(
            Objective.cost, new Missing("a price", "price"),
            Objective.energy, new Missing("a value for power", "power"),
            Objective.carbon, new Missing("a carbon intensity", "carbon"),
            Objective.latency, new Missing("a latency", "latency"));

    @Override
    public Advice.Kind kind() {
        return Advice.Kind.IdleWeight;
    }

    @Override
    public String subject() {
        return objective.name();
    }

    @Override
    public Answer examine(DryRunSnapshot state, Set<AppKey> concerned, Instant now) {
        List<ClusterProfile> clusters = state.members().values().stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.profile()))
                .map(profile -> profile.at(now))
                .toList();
        Map<AppKey, Integer> components = new TreeMap<>();
        Map<AppKey, WhatIfQuestion.Weights> remaining = new TreeMap<>();
        for (AppKey key : concerned) {
            Wish wish = Objects.requireNonNull(state.situation().wishes().get(key));
            ApplicationSpec spec = wish.wanted().orElseThrow();
            if (isIdle(spec, clusters)) {
                components.put(key, spec.components().size());
                otherWeights(key, spec)
                        .filter(weights -> state.mayBePublished(wish))
                        .ifPresent(weights -> remaining.put(key, weights));
            }
        }
        if (components.isEmpty()) {
            return Answer.NONE;
        }
        WhatIfAnswer answer = WhatIfEvaluator.answerUnbounded(
                state.narrowedTo(components.keySet()),
                WhatIfQuestion.NONE.withWeights(List.copyOf(remaining.values())),
                now);
        return scope -> {
            List<AppKey> own =
                    components.keySet().stream().filter(scope.includes()).toList();
            List<WhatIfQuestion.Weights> changes = own.stream()
                    .flatMap(key -> Stream.ofNullable(remaining.get(key)))
                    .toList();
            return own.isEmpty()
                    ? Optional.empty()
                    : Optional.of(advice(
                            own,
                            own.stream().mapToInt(components::get).sum(),
                            changes,
                            answer.only(Set.copyOf(own)::contains),
                            now));
        };
    }

    /** Whether some component has a choice of clusters, and no cluster that any component may use has a value. */
    private boolean isIdle(ApplicationSpec spec, List<ClusterProfile> clusters) {
        if (objective.equals(Objective.cost)
                && TrafficFlow.mayCount(spec)
                && clusters.stream()
                        .anyMatch(cluster -> cluster.fact(Metric.EGRESS).value() != null)) {
            return false;
        }
        ObjectiveCalculator calculator = ObjectiveCalculators.of(objective, spec.qos());
        boolean choice = false;
        for (ComponentSpec component : spec.components()) {
            int allowed = 0;
            for (ClusterProfile cluster : clusters) {
                if (!EntrySplitter.isSplitOff(component) && mayUse(spec, component, cluster)) {
                    if (calculator
                                    .of(List.of(cluster), Demand.of(component))
                                    .get(0)
                                    .value()
                            != null) {
                        return false;
                    }
                    allowed++;
                }
            }
            choice |= allowed > 1;
        }
        return choice;
    }

    /** Whether a component may use a cluster, whatever room and cordon the cluster has now. */
    private static boolean mayUse(ApplicationSpec spec, ComponentSpec component, ClusterProfile cluster) {
        return ClusterFilterChain.check(new FilterInput(component, spec.qos(), cluster, true))
                .feasibility()
                .equals(Feasibility.FEASIBLE);
    }

    /** Returns the weights without the objective; empty = the application weighs nothing else. */
    private Optional<WhatIfQuestion.Weights> otherWeights(AppKey key, ApplicationSpec spec) {
        Map<String, Double> others = new LinkedHashMap<>();
        ObjectiveCalculators.weighted(spec.qos()).stream()
                .filter(other -> !other.equals(objective))
                .forEach(other -> others.put(
                        other.name(),
                        Double.valueOf(EstimateFormat.rounded(spec.qos().weight(other)))));
        return others.isEmpty() ? Optional.empty() : Optional.of(new WhatIfQuestion.Weights(key.toString(), others));
    }

    private Advice advice(
            List<AppKey> applications,
            int components,
            List<WhatIfQuestion.Weights> changes,
            WhatIfAnswer answer,
            Instant at) {
        Missing missing = MISSING.getOrDefault(objective, new Missing("a value for it", objective.name()));
        List<WhatIfQuestion.Weights> listed =
                changes.stream().limit(Advice.MAX_LISTED).toList();
        List<String> commands =
                listed.stream().map(WhatIfQuestion.Weights::command).toList();
        return new Advice(
                kind(),
                "The weight " + objective + " of " + AdviceWords.applications(applications)
                        + " has no effect, because no cluster has " + missing.noun(),
                "None of the clusters that "
                        + AdviceWords.and(
                                applications.stream().map(DisplayFormatter::app).toList()) + " may use has one, so "
                        + objective + " decides nothing.",
                0,
                components,
                applications,
                null,
                null,
                "Give the clusters " + missing.noun() + ", from a source or with `" + SuggestedCommandFormatter.PROGRAM
                        + " set cluster CLUSTER " + missing.field() + "=VALUE`."
                        + (listed.isEmpty() ? "" : " Or take the weight out."),
                commands,
                listed.isEmpty() ? null : WhatIfQuestion.NONE.withWeights(listed),
                answer.withCommands(commands),
                at);
    }
}
