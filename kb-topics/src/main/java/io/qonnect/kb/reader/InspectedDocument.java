package io.qonnect.kb.reader;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A parsed document together with its syntax problems, so that its content can be validated even when there are some.
 *
 * @param orNull the document; a value that was refused is null in it; null = nothing could be read
 * @param problems what is wrong with the writing; when there is none, the document is complete
 */
public record InspectedDocument(@Nullable LocatedValue orNull, List<Problem> problems) {
    public InspectedDocument {
        problems = List.copyOf(problems);
    }

    public Optional<LocatedValue> document() {
        return Optional.ofNullable(orNull);
    }
}
