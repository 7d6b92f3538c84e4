package io.qonnect.kb.record;

import io.qonnect.kb.problem.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Makes the name of whoever made a change safe to store and show. The name is supplied by the writer of the record and is not authenticated here.
 */
public final class AuthorNameSanitizer {
    /** Upper limit for an author, in characters. */
    public static final int MAX_LENGTH = 128;

    private static final String CUT = "...";

    private AuthorNameSanitizer() {}

    /**
     * Sanitizes untrusted text into an author name: one line of printable characters, cut to {@link #MAX_LENGTH}. A name
     * that is already sanitized is returned unchanged.
     *
     * @return null = the text is null or blank
     */
    public static @Nullable String of(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return null;
        }
        String printable = SafeText.plain(text.strip(), MAX_LENGTH);
        return printable.codePointCount(0, printable.length()) <= MAX_LENGTH
                ? printable
                : printable.substring(0, printable.offsetByCodePoints(0, MAX_LENGTH - CUT.length())) + CUT;
    }

    /** Returns {@code " by AUTHOR"} for use in a sentence; empty without an author. */
    public static String by(@Nullable String author) {
        return author == null ? "" : " by " + author;
    }
}
