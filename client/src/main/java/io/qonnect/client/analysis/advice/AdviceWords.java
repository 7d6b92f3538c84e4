package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.text.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The phrases that several kinds of advice share. */
final class AdviceWords {
    private static final int MAX_NAMES = 3;

    private AdviceWords() {}

    /** Returns {@code a, b and c}, or {@code a, b, c and 4 more}; never "and 1 more". */
    static String and(List<String> names) {
        if (names.size() > MAX_NAMES + 1) {
            return Phrases.firstOf(names, MAX_NAMES);
        }
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /** Returns the name of one application, or the number of several. */
    static String applications(Collection<AppKey> applications) {
        Set<AppKey> distinct = Set.copyOf(applications);
        return distinct.size() == 1
                ? DisplayFormatter.app(distinct.iterator().next())
                : distinct.size() + " applications";
    }

    /** Returns a sentence such as {@code 2 components would move to north.} */
    static String moves(WhatIfAnswer answer) {
        return DisplayFormatter.count(answer.countMovingComponents(), "component") + " would move to "
                + and(answer.moves().stream()
                        .map(WhatIfAnswer.Move::to)
                        .distinct()
                        .toList()) + ".";
    }
}
