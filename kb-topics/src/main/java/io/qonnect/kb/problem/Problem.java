package io.qonnect.kb.problem;

import io.qonnect.kb.builder.RecordStyle;
import java.util.Objects;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * One error in an input, worded so that it can be shown to the input's author.
 *
 * @param code stable UPPER_CASE code, never renamed
 * @param path location in the document, such as {@code spec.components[0].replicas}; empty = the document itself
 * @param line 1-based; 0 = unknown
 * @param column 1-based; 0 = unknown
 * @param found what was found, as the end of a sentence that begins with the path, such as {@code is "three"}
 * @param allowed what is allowed, as a clause, such as {@code it must be a whole number from 0 to 1000}
 * @param fix what to do, as a sentence without its full stop
 * @param file the file with the error; null = the input is a single file
 */
@Value.Builder
@RecordStyle
public record Problem(
        String code,
        String path,
        int line,
        int column,
        String found,
        String allowed,
        String fix,
        @Nullable String file) implements WithProblem {
    /** Creates a problem that has no place in its input. */
    public static Problem ofDocument(String code, String found, String allowed, String fix) {
        return new Problem(code, "", 0, 0, found, allowed, fix, null);
    }

    /** Creates a problem that has a path, but no line. */
    public static Problem atPath(String code, String path, String found, String allowed, String fix) {
        return new Problem(code, path, 0, 0, found, allowed, fix, null);
    }

    /** Whether another problem has the same code and location, regardless of its wording. */
    boolean isDuplicateOf(Problem other) {
        return line == other.line
                && column == other.column
                && code.equals(other.code)
                && path.equals(other.path)
                && Objects.equals(file, other.file);
    }

    /**
     * Returns this problem without line and column, for generated documents, whose positions mean nothing to the user.
     */
    public Problem withoutPosition() {
        return new ProblemBuilder().from(this).line(0).column(0).build();
    }

    /**
     * Formats location, finding, allowed values and fix as one message: {@code line 3, column 5: replicas is "x"; it
     * must ...}.
     */
    public String sentence() {
        StringBuilder text = new StringBuilder();
        if (file != null) {
            text.append(SafeText.file(file)).append(line > 0 ? ", " : ": ");
        }
        if (line > 0) {
            text.append("line ").append(line).append(", column ").append(column).append(": ");
        }
        text.append(path.isEmpty() ? "the document" : path).append(' ').append(found);
        text.append("; ").append(allowed).append('.');
        return fix.isEmpty()
                ? text.toString()
                : text.append(' ').append(fix).append('.').toString();
    }
}
