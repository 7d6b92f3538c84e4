package io.qonnect.testbed.bench.observe;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts objects in the namespaces with a common prefix, over all clusters. There are separate counts of the objects
 * that ever existed, that were ever available, and that exist now. Thread safe.
 */
public final class ObjectCounter {
    private final String prefix;
    private final Map<WatchedObjectKind, Integer> expected;
    private final Map<WatchedObjectKind, Set<String>> existed = new EnumMap<>(WatchedObjectKind.class);
    private final Map<WatchedObjectKind, Set<String>> served = new EnumMap<>(WatchedObjectKind.class);
    private final Set<String> present = new HashSet<>();
    private final Map<String, String> available = new HashMap<>();
    private long lastExistedNanos;
    private long lastServedNanos;
    private long lastGoneNanos;

    /**
     * Creates a counter.
     *
     * @param expected expected number of objects by kind; other kinds are ignored, except namespaces
     */
    public ObjectCounter(String prefix, Map<WatchedObjectKind, Integer> expected) {
        this.prefix = prefix;
        this.expected = Map.copyOf(expected);
    }

    /** Updates the counts from a watch event. Ignores objects that Kubernetes creates in every namespace. */
    public synchronized void accept(ObservedObject observed) {
        if (!observed.namespace().startsWith(prefix)) {
            return;
        }
        boolean counts = expected.containsKey(observed.kind()) || observed.kind() == WatchedObjectKind.Namespace;
        if (!counts || isDefault(observed)) {
            return;
        }
        if (observed.present()) {
            present.add(line(observed));
            lastExistedNanos = recordObservation(existed, observed, lastExistedNanos);
        } else if (present.remove(line(observed))) {
            lastGoneNanos = observed.atNanos();
        }
        if (observed.available()) {
            available.put(line(observed), observed.kind() + " " + observed.object());
            lastServedNanos = recordObservation(served, observed, lastServedNanos);
        } else {
            available.remove(line(observed));
        }
    }

    /** Returns whether Kubernetes creates the object in every namespace. */
    private static boolean isDefault(ObservedObject observed) {
        return (observed.kind() == WatchedObjectKind.ServiceAccount
                        && observed.name().equals("default"))
                || (observed.kind() == WatchedObjectKind.ConfigMap
                        && observed.name().equals("kube-root-ca.crt"));
    }

    private static String line(ObservedObject observed) {
        return observed.cluster() + " " + observed.kind() + " " + observed.object();
    }

    private static long recordObservation(
            Map<WatchedObjectKind, Set<String>> everSeen, ObservedObject observed, long last) {
        boolean first =
                everSeen.computeIfAbsent(observed.kind(), k -> new HashSet<>()).add(observed.object());
        return first ? observed.atNanos() : last;
    }

    /** Returns the expected number of objects. */
    public int expected() {
        return expected.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the number of expected objects that existed at some time. */
    public synchronized int existed() {
        return count(existed);
    }

    /** Returns the number of expected objects that were available at some time. */
    public synchronized int served() {
        return count(served);
    }

    private int count(Map<WatchedObjectKind, Set<String>> everSeen) {
        return expected.keySet().stream()
                .mapToInt(kind -> everSeen.getOrDefault(kind, Set.of()).size())
                .sum();
    }

    /** Returns the number of expected objects that are available now in any cluster. */
    public synchronized int serving() {
        Set<String> objects = new HashSet<>(available.values());
        objects.removeIf(o -> o.startsWith(WatchedObjectKind.Namespace + " "));
        return objects.size();
    }

    /** Returns the latest time at which an object was seen for the first time, as {@link System#nanoTime()}. */
    public synchronized long lastExistedNanos() {
        return lastExistedNanos;
    }

    /** Returns the latest time at which an object became available for the first time, as {@link System#nanoTime()}. */
    public synchronized long lastServedNanos() {
        return lastServedNanos;
    }

    /** Returns when an object or namespace was last deleted, as {@link System#nanoTime()}. */
    public synchronized long lastGoneNanos() {
        return lastGoneNanos;
    }

    /** Returns the objects and namespaces that exist now, sorted: {@code <cluster> <kind> <namespace>/<name>}. */
    public synchronized Set<String> remaining() {
        return new TreeSet<>(present);
    }
}
