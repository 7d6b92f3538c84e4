package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The good that a change does: it finds a place for components that have none, or it saves more than a trifle.
 *
 * @param saving null = the change places components
 */
record Benefit(WhatIfAnswer answer, @Nullable Saving saving) {
    /** Returns the benefit of an answer; empty = there is none, or a component would lose its place. */
    static Optional<Benefit> of(WhatIfAnswer answer, int days, Predicate<Objective> weighed) {
        if (answer.moves().isEmpty() || !answer.unplaced().isEmpty()) {
            return Optional.empty();
        }
        return placed(answer) > 0
                ? Optional.of(new Benefit(answer, null))
                : Saving.of(answer, days, weighed).map(saving -> new Benefit(answer, saving));
    }

    private static int placed(WhatIfAnswer answer) {
        return (int) answer.moves().stream()
                .filter(move -> move.from() == null)
                .map(move -> move.application().component(move.component()))
                .distinct()
                .count();
    }

    /**
     * Returns the advice to make the change.
     *
     * @param action the start of the title, such as {@code Uncordoning north}
     */
    Advice advice(
            Advice.Kind kind,
            String action,
            @Nullable String cluster,
            String change,
            WhatIfQuestion question,
            AdviceScope scope,
            Instant at) {
        List<AppKey> applications =
                answer.moves().stream().map(WhatIfAnswer.Move::application).toList();
        String whose = " of "
                + AdviceWords.applications(answer.moves().stream()
                        .filter(move -> saving != null || move.from() == null)
                        .map(WhatIfAnswer.Move::application)
                        .toList());
        return new Advice(
                kind,
                action + " "
                        + (saving == null
                                ? "finds a place for " + DisplayFormatter.count(placed(answer), "component")
                                : saving.phrase())
                        + whose + (saving == null ? "" : saving.price()),
                AdviceWords.moves(answer) + (saving == null ? "" : " " + saving.sentence()),
                saving == null ? scope.shareOf(placed(answer)) : saving.netShareOf(scope.perHour()),
                answer.countMovingComponents(),
                applications,
                cluster,
                saving,
                change,
                answer.commands(),
                question,
                answer,
                at);
    }
}
