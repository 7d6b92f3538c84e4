package io.qonnect.client.store;

import io.qonnect.client.text.DisplayFormatter;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of an application that Intake refused, and after which it has accepted none.
 *
 * @param at when the change was refused, by the broker's clock
 * @param field path of the first problem in the document; null = not known, or the problem is not that of one field
 * @param problems the first few problems, a sentence each
 */
public record RefusedVersion(Instant at, @Nullable String field, List<String> problems) {
    public RefusedVersion {
        problems = List.copyOf(problems);
    }

    /** Says in a few words, for a column, that the change was refused and for which field. */
    public String summary() {
        return "the last change was refused" + (field == null ? "" : " at " + DisplayFormatter.plain(field));
    }

    /** Returns the first problem as a sentence, which names its field. */
    public String firstProblem() {
        return problems.isEmpty() ? "no reason is given." : DisplayFormatter.plain(problems.get(0));
    }
}
