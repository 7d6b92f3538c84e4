package io.qonnect.planner.liveness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One deadline per key, in monotonic nanoseconds. Equal deadlines are ordered by key. Setting and removing take O(log
 * n).
 */
public final class DeadlineQueue<K extends Comparable<K>> {
    private final Map<K, Long> byKey = new HashMap<>();
    private final TreeMap<Long, TreeSet<K>> byTime = new TreeMap<>();

    /** Sets the deadline of a key, replacing its previous one. */
    public void set(K key, long nanos) {
        clear(key);
        byKey.put(key, nanos);
        byTime.computeIfAbsent(nanos, t -> new TreeSet<>()).add(key);
    }

    public void clear(K key) {
        Long old = byKey.remove(key);
        if (old == null) {
            return;
        }
        TreeSet<K> keys = byTime.get(old);
        if (keys != null && keys.remove(key) && keys.isEmpty()) {
            byTime.remove(old);
        }
    }

    /** Removes and returns the keys whose deadline is at or before {@code nanos}, earliest first. */
    public List<K> takeDue(long nanos) {
        List<K> due = new ArrayList<>();
        while (!byTime.isEmpty() && byTime.firstKey() <= nanos) {
            due.addAll(byTime.pollFirstEntry().getValue());
        }
        due.forEach(byKey::remove);
        return due;
    }

    /** Returns the earliest deadline. */
    public OptionalLong next() {
        return byTime.isEmpty() ? OptionalLong.empty() : OptionalLong.of(byTime.firstKey());
    }
}
