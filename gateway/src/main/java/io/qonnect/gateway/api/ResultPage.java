package io.qonnect.gateway.api;

import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of a list.
 *
 * @param total the number of items that pass the filters, on all pages
 * @param next the value of {@code after} for the next page; null = this is the last one
 */
record ResultPage<T>(List<T> items, int total, @Nullable String next) {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;

    /**
     * Returns the page that a request asks for. A page begins after a key and not at an index, so added or removed
     * items do not shift it.
     */
    static <T> ResultPage<T> of(ApiRequest request, Stream<T> all, Function<T, String> key) {
        return of(request, all, key, Comparator.naturalOrder());
    }

    /** Like {@link #of(ApiRequest, Stream, Function)}, with the keys in another order. */
    static <T> ResultPage<T> of(ApiRequest request, Stream<T> all, Function<T, String> key, Comparator<String> order) {
        int limit = (int) request.number("limit", 1, MAX_LIMIT).orElse(DEFAULT_LIMIT);
        TreeMap<String, T> sorted = new TreeMap<>(order);
        all.forEach(item -> sorted.put(key.apply(item), item));
        List<T> items =
                request.text("after").map(after -> sorted.tailMap(after, false)).orElse(sorted).values().stream()
                        .limit(limit)
                        .toList();
        String last = items.isEmpty() ? null : key.apply(items.getLast());
        return new ResultPage<>(items, sorted.size(), last == null || last.equals(sorted.lastKey()) ? null : last);
    }

    /**
     * Returns a key that puts the newest item first.
     *
     * @param name tells items of the same time apart
     */
    static String newestFirst(Instant at, String name) {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(Instant.MAX.getEpochSecond() - at.getEpochSecond())
                + hex.toHexDigits(Integer.MAX_VALUE - at.getNano())
                + hex.toHexDigits(name.hashCode());
    }

    <R> ResultPage<R> map(Function<T, R> change) {
        return new ResultPage<>(items.stream().map(change).toList(), total, next);
    }
}
