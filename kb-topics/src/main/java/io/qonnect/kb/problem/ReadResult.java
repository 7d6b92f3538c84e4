package io.qonnect.kb.problem;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Result of reading an input: a value, or all of its problems.
 *
 * @param <T> type of the value
 */
public final class ReadResult<T> {
    private final @Nullable T value;
    private final List<Problem> problems;

    private ReadResult(@Nullable T value, List<Problem> problems) {
        this.value = value;
        this.problems = List.copyOf(problems);
    }

    public static <T> ReadResult<T> ok(T value) {
        return new ReadResult<>(value, List.of());
    }

    /** Creates a failed result, which needs at least one problem. */
    public static <T> ReadResult<T> refused(List<Problem> problems) {
        if (problems.isEmpty()) {
            throw new IllegalArgumentException("a refusal names at least one problem");
        }
        return new ReadResult<>(null, problems);
    }

    public boolean isOk() {
        return value != null;
    }

    /** The value; empty when refused. */
    public Optional<T> value() {
        return Optional.ofNullable(value);
    }

    /** The value; throws {@link IllegalStateException} with the first problem when refused. */
    public T orElseThrow() {
        if (value == null) {
            throw new IllegalStateException(problems.get(0).sentence());
        }
        return value;
    }

    /** Every problem; empty when there is a value. */
    public List<Problem> problems() {
        return problems;
    }

    /** One sentence per problem. */
    public List<String> sentences() {
        return problems.stream().map(Problem::sentence).toList();
    }

    /** Applies the next reading step to the value. A failed result is passed on unchanged. */
    public <R> ReadResult<R> then(Function<T, ReadResult<R>> next) {
        return value == null ? refused(problems) : next.apply(value);
    }
}
