package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Asks whether applications would be better off if a cordoned cluster took new components again. */
record UncordonQuestion(String subject) implements AdviceQuestion {
    @Override
    public Advice.Kind kind() {
        return Advice.Kind.Uncordon;
    }

    @Override
    public Answer examine(AdviceInput input, Set<AppKey> concerned, Instant now) {
        DryRunSnapshot state = input.averaged();
        WhatIfQuestion question = WhatIfQuestion.NONE.withUncordoned(List.of(subject));
        int days = input.past().days();
        WhatIfAnswer whole = WhatIfEvaluator.answerOver(input.past(), state, question, now);
        Map<AppKey, QosSpec> moved = new HashMap<>();
        whole.moves()
                .forEach(move -> CurrentSpec.of(
                                move.application(), state.situation().wishes())
                        .ifPresent(spec -> moved.put(move.application(), spec.qos())));
        WhatIfAnswer answer = whole.only(moved::containsKey);
        return scope -> {
            WhatIfAnswer own = answer.only(scope.includes());
            return Benefit.of(
                            own,
                            days,
                            objective -> own.moves().stream()
                                    .anyMatch(move -> Objects.requireNonNull(moved.get(move.application()))
                                                    .weight(objective)
                                            > 0))
                    .map(benefit -> benefit.advice(
                            kind(),
                            "Uncordoning " + subject,
                            subject,
                            "If the work on " + subject + " is done, an operator can open it again.",
                            question,
                            scope,
                            now));
        };
    }

    /** Returns the ready clusters that are cordoned. A cluster that is drained is on its way out, and is not among them. */
    static List<String> clusters(DryRunSnapshot state) {
        return state.members().values().stream()
                .filter(ClusterRecords::hasReadyProfile)
                .flatMap(cluster -> Stream.ofNullable(cluster.registration()))
                .filter(cluster -> cluster.cordoned() && !cluster.draining())
                .map(ClusterRegistration::name)
                .toList();
    }
}
