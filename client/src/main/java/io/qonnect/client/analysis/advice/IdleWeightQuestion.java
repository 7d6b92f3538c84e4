package io.qonnect.client.analysis.advice;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.explain.IdleWeightFinder;
import io.qonnect.qos.objective.ObjectiveCalculators;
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
    public Answer examine(AdviceInput input, Set<AppKey> concerned, Instant now) {
        DryRunSnapshot state = input.state();
        List<ClusterProfile> clusters = state.members().values().stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.profile()))
                .map(profile -> profile.at(now))
                .toList();
        ApplicationSpec any = CurrentSpec.of(
                        concerned.iterator().next(), state.situation().wishes())
                .orElseThrow();
        if (clusters.stream().allMatch(cluster -> hasValue(any, cluster))) {
            return Answer.NONE; // the usual case, in which no application needs a look
        }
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

    /** Whether no cluster that an application may use has a value. The other weights are left out, since rating them takes long. */
    private boolean isIdle(ApplicationSpec spec, List<ClusterProfile> clusters) {
        QosSpec qos = spec.qos();
        QosSpec alone = new QosSpec(
                Map.of(objective, 1.0), qos.algorithm(), qos.constraints(), qos.whenUnknown(), qos.moreIsBetter());
        return IdleWeightFinder.find(spec.withQos(alone), clusters).stream()
                .anyMatch(idle -> idle.missingMetric().isPresent());
    }

    private boolean hasValue(ApplicationSpec spec, ClusterProfile cluster) {
        return ObjectiveCalculators.of(objective, spec.qos())
                        .of(List.of(cluster), Demand.of(spec.components().get(0)))
                        .get(0)
                        .value()
                != null;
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
        Missing missing = MISSING.getOrDefault(objective, new Missing("such a value", objective.name()));
        List<WhatIfQuestion.Weights> listed =
                changes.stream().limit(Advice.MAX_LISTED).toList();

        return new Advice(
                kind(),
                "The weight " + objective + " of " + AdviceWords.applications(applications)
                        + " has no effect, because no cluster has " + missing.noun(),
                "The clusters that "
                        + AdviceWords.and(
                                applications.stream().map(DisplayFormatter::app).toList())
                        + " may use cannot be compared by " + objective + ".",
                0,
                components,
                applications,
                null,
                null,
                "Give the clusters " + missing.noun() + ", from a source or with `"
                        + SuggestedCommandFormatter.programName()
                        + " set cluster CLUSTER " + missing.field() + "=VALUE`."
                        + (listed.isEmpty() ? "" : " Or take the weight out."),
                changes.stream().map(WhatIfQuestion.Weights::command).toList(),
                listed.isEmpty() ? null : WhatIfQuestion.NONE.withWeights(listed),
                answer.withCommands(
                        listed.stream().map(WhatIfQuestion.Weights::command).toList()),
                at);
    }
}
