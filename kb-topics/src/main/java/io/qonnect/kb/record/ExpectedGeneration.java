package io.qonnect.kb.record;

import io.qonnect.kb.name.AppKey;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The version (generation) of an application that a record of the topic {@code specs} is meant to replace, like HTTP's
 * {@code If-Match}.
 *
 * @param text a generation, {@code none} or {@code any}; any other text comes from an invalid header, and no
 *     application matches it
 */
public record ExpectedGeneration(String text) {

    /** The application must not exist: it was never published, or it is deleted. */
    public static final ExpectedGeneration NONE = new ExpectedGeneration("none");

    /** The application must exist. */
    public static final ExpectedGeneration ANY = new ExpectedGeneration("any");

    private static final Pattern VALID = Pattern.compile("none|any|0|[1-9][0-9]{0,18}");

    public static ExpectedGeneration of(long generation) {
        return new ExpectedGeneration(Long.toString(generation));
    }

    public boolean isValid() {
        return VALID.matcher(text).matches();
    }

    /**
     * Returns whether the state of an application meets this expectation.
     *
     * @param generation number of the application's accepted version, which may be a deletion; null = it has none
     * @param exists whether the application has an accepted version that is not a deletion
     */
    public boolean isMetBy(@Nullable Long generation, boolean exists) {
        return equals(exists ? ANY : NONE) || (generation != null && equals(of(generation)));
    }

    /**
     * Describes a mismatch for an error message, such as {@code expects generation 3, but shop/web is at generation 5}.
     * The parameters {@code generation} and {@code exists} are as in {@link #isMetBy}.
     */
    public String conflict(AppKey application, @Nullable Long generation, boolean exists) {
        String wanted =
                equals(NONE) ? "a new application" : equals(ANY) ? "an existing application" : "generation " + text;
        String found = generation == null
                ? "does not exist"
                : (exists ? "is at" : "was deleted as") + " generation " + generation;
        return "expects " + wanted + ", but " + application + " " + found;
    }
}
