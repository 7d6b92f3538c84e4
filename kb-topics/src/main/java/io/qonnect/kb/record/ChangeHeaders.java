package io.qonnect.kb.record;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the writer of a change says of it in CloudEvents extensions. They are headers, because a deletion has no value
 * and because older readers ignore unknown headers.
 *
 * @param author who makes the change, as {@link Author#of} returns it; null = not said
 * @param expected the generation that a record of {@code specs} replaces; null = whichever is in force
 */
public record ChangeHeaders(
        @Nullable String author, @Nullable ExpectedGeneration expected) {
    public static final String AUTHOR = "ce_author";
    public static final String EXPECTED_GENERATION = "ce_expectedgeneration";
    public static final ChangeHeaders NONE = new ChangeHeaders(null, null);

    public ChangeHeaders {
        author = Author.of(author);
    }

    /** Returns the headers of a change without a condition. */
    public static ChangeHeaders by(@Nullable String author) {
        return new ChangeHeaders(author, null);
    }

    /** Returns a copy with another condition; null = none. */
    public ChangeHeaders expecting(@Nullable ExpectedGeneration generation) {
        return new ChangeHeaders(author, generation);
    }

    /** Returns the headers that are set, by name. */
    public Map<String, String> byName() {
        Map<String, String> headers = new LinkedHashMap<>();
        if (author != null) {
            headers.put(AUTHOR, author);
        }
        if (expected != null) {
            headers.put(EXPECTED_GENERATION, expected.text());
        }
        return headers;
    }
}
