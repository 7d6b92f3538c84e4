package io.qonnect.admission.document;

import io.qonnect.kb.problem.Problem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A parsed document together with its syntax problems, so that its content can be validated despite them.
 *
 * @param orNull the document, with null in place of each rejected value; null = nothing could be parsed
 * @param problems the syntax problems; if there are none, the document is complete
 */
public record DocumentParseResult(@Nullable LocatedValue orNull, List<Problem> problems) {
    public DocumentParseResult {
        problems = List.copyOf(problems);
    }

    public Optional<LocatedValue> document() {
        return Optional.ofNullable(orNull);
    }
}
