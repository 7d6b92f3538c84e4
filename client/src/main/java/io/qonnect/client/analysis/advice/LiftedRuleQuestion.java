package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.PastDays;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.filter.ClusterAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks what one placement rule costs an application: its tiers, its affinity, or its constraints on one metric.
 *
 * @param generation the version that has the rule, so that the advice ends with that version
 */
record LiftedRuleQuestion(Advice.Kind kind, AppKey application, long generation, PlacementChange change)
        implements AdviceQuestion {
    /** Returns a question for each rule of an application. A tenant's limit is no rule of the application. */
    static List<AdviceQuestion> of(DryRunSnapshot state, Wish wish) {
        AppKey key = wish.application();
        ApplicationSpec spec = state.written(wish);
        List<AdviceQuestion> questions = new ArrayList<>();
        List<String> tiered = names(spec, component -> !component.tiers().isEmpty());
        if (!tiered.isEmpty()) {
            questions.add(new LiftedRuleQuestion(
                    Advice.Kind.Tier,
                    key,
                    wish.generation(),
                    PlacementChange.ofTiers(key, tiered, List.of(PlacementChange.ANY_TIER))));
        }
        List<String> confined = names(spec, component -> !component.affinity().equals(ClusterAffinity.ANY));
        if (!confined.isEmpty()) {
            questions.add(new LiftedRuleQuestion(
                    Advice.Kind.Affinity, key, wish.generation(), PlacementChange.withoutAffinity(key, confined)));
        }
        spec.qos().constraints().stream()
                .map(Constraint::metric)
                .distinct()
                .forEach(metric -> questions.add(new LiftedRuleQuestion(
                        Advice.Kind.Constraint,
                        key,
                        wish.generation(),
                        PlacementChange.withoutConstraint(key, metric))));
        return questions;
    }

    /** Returns the components that have a rule. The tiers and affinity of {@code clusters: All} say where it is needed, and are no obstacle. */
    private static List<String> names(ApplicationSpec spec, Predicate<ComponentSpec> hasRule) {
        return spec.components().stream()
                .filter(component ->
                        !EntrySplitter.isSplitOff(component) && !component.runsAtAllSites() && hasRule.test(component))
                .map(ComponentSpec::name)
                .toList();
    }

    @Override
    public String subject() {
        return DisplayFormatter.app(application);
    }

    @Override
    public Answer examine(AdviceInput input, Set<AppKey> concerned, Instant now) {
        DryRunSnapshot whole = input.averaged();
        DryRunSnapshot state = whole.narrowedTo(concerned);
        Optional<Benefit> ofAll = benefit(input.past(), state, change, now);
        if (ofAll.isEmpty()) {
            return Answer.NONE;
        }
        // components that would stay anyway keep their rule
        Set<String> moved = ofAll.get().answer().moves().stream()
                .map(WhatIfAnswer.Move::component)
                .collect(Collectors.toSet());
        PlacementChange least = new PlacementChange(
                change.application(),
                change.components().stream().filter(moved::contains).toList(),
                change.tiers(),
                change.noAffinity(),
                change.noConstraint());
        if (least.equals(change)) {
            return answer(state, change, ofAll.get(), now);
        }
        return least.components().isEmpty()
                ? Answer.NONE
                : benefit(input.past(), state, least, now)
                        .map(benefit -> answer(state, least, benefit, now))
                        .orElse(Answer.NONE);
    }

    private Optional<Benefit> benefit(PastDays past, DryRunSnapshot state, PlacementChange asked, Instant now) {
        WhatIfAnswer answer =
                WhatIfEvaluator.answerOver(past, state, question(asked), now).only(application::equals);
        QosSpec qos = wish(state).wanted().orElseThrow().qos();
        return Benefit.of(answer, past.days(), objective -> qos.weight(objective) > 0)
                .filter(benefit -> answer.moves().stream().anyMatch(move -> isDueToRule(state, move)));
    }

    /** Whether the rule is what prevents a move. Any new version also skips a cooldown, and tries failed clusters again. */
    private boolean isDueToRule(DryRunSnapshot state, WhatIfAnswer.Move move) {
        ComponentSpec component = wish(state)
                .wanted()
                .flatMap(spec -> spec.component(move.component()))
                .orElseThrow();
        Decision decision = state.situation().decisions().get(application);
        return Optional.ofNullable(state.members().get(move.to()))
                .map(ClusterRecords::profile)
                .map(ClusterAttributes::of)
                .filter(cluster -> switch (kind) {
                    case Tier ->
                        !component.tiers().isEmpty() && component.tiers().get(0) != cluster.tier();
                    case Affinity -> !cluster.isAllowedFor(component);
                    default ->
                        decision == null
                                || !decision.failures()
                                        .getOrDefault(move.component(), Map.of())
                                        .containsKey(move.to());
                })
                .isPresent();
    }

    private Wish wish(DryRunSnapshot state) {
        return Objects.requireNonNull(state.situation().wishes().get(application));
    }

    private static WhatIfQuestion question(PlacementChange asked) {
        return WhatIfQuestion.NONE.withPlacements(List.of(asked));
    }

    private Answer answer(DryRunSnapshot state, PlacementChange asked, Benefit benefit, Instant now) {
        Wish wish = wish(state);
        String action = action(state, wish.wanted().orElseThrow(), benefit.answer());
        String edit = "Unless the rule is needed, remove "
                + switch (kind) {
                    case Tier -> "`tier` from " + AdviceWords.and(asked.components());
                    case Affinity -> "`clusterAffinity` from " + AdviceWords.and(asked.components());
                    default -> "`" + asked.noConstraint() + "` from `qos.constraints`";
                }
                + ".";
        // an owner would undo a command, or it would be refused
        boolean owned = wish.owner() != null;
        return scope -> Optional.of(benefit)
                .filter(any -> scope.includes().test(application))
                .map(any -> benefit.advice(kind, action, null, edit, question(asked), scope, now))
                .map(advice -> owned ? advice.forOwnedDocument() : advice);
    }

    private String action(DryRunSnapshot state, ApplicationSpec spec, WhatIfAnswer answer) {
        if (kind == Advice.Kind.Tier) {
            List<String> tiers = answer.moves().stream()
                    .flatMap(move -> Stream.ofNullable(state.members().get(move.to())))
                    .map(cluster -> Objects.requireNonNull(cluster.registration())
                            .tier()
                            .name())
                    .distinct()
                    .toList();
            return "Allowing the " + (tiers.size() == 1 ? "tier " : "tiers ") + AdviceWords.and(tiers);
        }
        if (kind == Advice.Kind.Affinity) {
            return "Dropping the cluster affinity";
        }
        return "Dropping the constraint " + change.noConstraint() + " "
                + spec.qos().constraints().stream()
                        .filter(constraint -> constraint.metric().equals(change.noConstraint()))
                        .map(LiftedRuleQuestion::bound)
                        .collect(Collectors.joining(" and "));
    }

    private static String bound(Constraint constraint) {
        return switch (constraint.op()) {
                    case lt -> "below ";
                    case lte -> "at most ";
                    case gt -> "above ";
                    case gte -> "at least ";
                    case UNKNOWN -> "of ";
                }
                + constraint.text();
    }
}
