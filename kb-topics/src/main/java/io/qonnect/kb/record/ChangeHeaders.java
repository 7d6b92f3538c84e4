package io.qonnect.kb.record;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Kafka record headers that say who makes a change, and under which conditions it may be accepted. These are
 * CloudEvents extension headers rather than fields, because a tombstone has no value and earlier releases ignore
 * unknown headers.
 *
 * @param author who makes the change, as {@link AuthorNameSanitizer#of} returns it; null = unknown
 * @param expected the application version that a record of the topic {@code specs} replaces; null = whichever is
 *     current
 * @param owner the only writer of the application from now on, such as a cluster that holds it as a Kubernetes
 *     resource; null = anybody may write it
 * @param takeOver whether the record may replace a version that has another owner
 */
public record ChangeHeaders(
        @Nullable String author,
        @Nullable ExpectedGeneration expected,
        @Nullable String owner,
        boolean takeOver) {
    public static final String AUTHOR = "ce_author";
    public static final String EXPECTED_GENERATION = "ce_expectedgeneration";
    public static final String OWNER = "ce_owner";
    public static final String TAKE_OVER = "ce_takeover";
    public static final ChangeHeaders NONE = new ChangeHeaders(null, null);

    public ChangeHeaders {
        author = AuthorNameSanitizer.of(author);
        owner = AuthorNameSanitizer.of(owner);
    }

    /** Creates headers that claim no ownership of the application. */
    public ChangeHeaders(@Nullable String author, @Nullable ExpectedGeneration expected) {
        this(author, expected, null, false);
    }

    /** Returns headers that name the author of a change and expect no particular version of the application. */
    public static ChangeHeaders by(@Nullable String author) {
        return new ChangeHeaders(author, null);
    }

    /**
     * Returns a copy that lets the change succeed only if the application is at the given version, like HTTP's
     * {@code If-Match}; null = at any version.
     */
    public ChangeHeaders expecting(@Nullable ExpectedGeneration generation) {
        return new ChangeHeaders(author, generation, owner, takeOver);
    }

    public ChangeHeaders ownedBy(String writer) {
        return new ChangeHeaders(author, expected, writer, takeOver);
    }

    public ChangeHeaders takingOver(boolean wanted) {
        return new ChangeHeaders(author, expected, owner, wanted);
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
        if (owner != null) {
            headers.put(OWNER, owner);
        }
        if (takeOver) {
            headers.put(TAKE_OVER, "true");
        }
        return headers;
    }
}
