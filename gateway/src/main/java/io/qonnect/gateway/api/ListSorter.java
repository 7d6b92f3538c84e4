package io.qonnect.gateway.api;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pages a list in the order that the parameter {@code sort} asks for: the name of a column, with a leading minus for
 * the reverse order. Items without a value in that column come last in both directions.
 */
final class ListSorter<T> {
    private static final String NAME = "name";

    private final Function<T, String> name;
    private final Map<String, Function<T, ? extends @Nullable String>> columns = new LinkedHashMap<>();

    /** Creates a sorter with the column {@code name}, which is unique and gives the default order. */
    ListSorter(Function<T, String> name) {
        this.name = name;
        columns.put(NAME, name);
    }

    /** Adds a column whose values are compared as texts. */
    ListSorter<T> column(String column, Function<T, @Nullable String> value) {
        columns.put(column, value);
        return this;
    }

    /** Returns a text that sorts as the number does. */
    static String numberKey(double number) {
        long bits = Double.doubleToLongBits(number);
        return HexFormat.of().toHexDigits(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
    }

    ResultPage<T> page(ApiRequest request, Stream<T> items) {
        String sort = request.text("sort").orElse(NAME);
        if (sort.equals(NAME)) {
            return ResultPage.of(request, items, name);
        }
        boolean descending = sort.startsWith("-");
        Function<T, ? extends @Nullable String> column = columns.get(descending ? sort.substring(1) : sort);
        if (column == null) {
            throw request.invalidParameter(
                    "sort",
                    "one of " + String.join(", ", columns.keySet()) + ", with a leading - for the reverse order");
        }
        String missing = descending ? "0" : "2";
        Function<T, String> key =
                item -> Optional.ofNullable(column.apply(item))
                                .map(value -> "1" + value)
                                .orElse(missing) + " " + name.apply(item);
        return ResultPage.of(request, items, key, descending ? Comparator.reverseOrder() : Comparator.naturalOrder());
    }
}
