package io.qonnect.client.store;

import java.util.Map;
import java.util.function.BiPredicate;

/** Copies the maps of a view. */
final class MapCopier {
    private MapCopier() {}

    /** Replaces the entries of a map with all those of another. */
    static <K, V> void replace(Map<K, V> target, Map<K, V> source) {
        target.clear();
        target.putAll(source);
    }

    /** Replaces the entries of a map with some of another. */
    static <K, V> void replace(Map<K, V> target, Map<K, V> source, BiPredicate<K, V> wanted) {
        // a sorted map takes all entries in linear time, which single entries would not
        replace(target, source);
        target.entrySet().removeIf(entry -> !wanted.test(entry.getKey(), entry.getValue()));
    }
}
