package io.qonnect.kb.quantity;

import io.qonnect.kb.problem.SafeText;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Result of parsing a quantity: a value, or what is wrong with the text.
 *
 * @param <T> type of the value
 * @param orNull the value; null when the text is wrong
 * @param found what was found, such as {@code is "3", a number without a unit}; empty when there is a value
 * @param allowed what is allowed, as a clause; empty when there is a value
 */
public record ParsedQuantity<T>(@Nullable T orNull, String found, String allowed) {
    public static <T> ParsedQuantity<T> ok(T value) {
        return new ParsedQuantity<>(value, "", "");
    }

    public static <T> ParsedQuantity<T> wrong(String text, String remark, String allowed) {
        return new ParsedQuantity<>(
                null, "is " + SafeText.quoted(text) + (remark.isEmpty() ? "" : ", " + remark), allowed);
    }

    public boolean isOk() {
        return orNull != null;
    }

    public Optional<T> value() {
        return Optional.ofNullable(orNull);
    }

    /** Returns the problem as a clause to follow a field's name; empty = the text is valid. */
    public String problem() {
        return isOk() ? "" : found + "; " + allowed;
    }

    public <R> ParsedQuantity<R> map(Function<T, R> change) {
        T value = orNull;
        return value == null ? new ParsedQuantity<>(null, found, allowed) : ok(change.apply(value));
    }
}
