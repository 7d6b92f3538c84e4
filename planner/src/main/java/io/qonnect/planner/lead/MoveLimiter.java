package io.qonnect.planner.lead;

import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.copies.draft.Turn;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many moves into a cluster start at the same time, and queues the other moves. A cluster accepts two
 * incoming copies per ready node, but always the copies of at least a few applications. The components of an
 * application move together, so the last application that gets a turn may exceed the limit.
 */
final class MoveLimiter {
    private static final int COPIES_PER_NODE = 2;

    private final int minApplications;
    private final ToIntFunction<String> readyNodes;
    private final Map<Turn, Queue> queues = new TreeMap<>();
    private final Map<AppKey, Map<Turn, Integer>> incoming = new HashMap<>();
    private final Map<AppKey, Set<Turn>> awaited = new HashMap<>();

    private static final class Queue {
        private int applications;
        private int copies;
        private final TreeSet<AppKey> waiting = new TreeSet<>();
    }

    /**
     * Creates a limiter.
     *
     * @param minApplications number of applications that may move to a cluster at the same time, regardless of its
     *     size
     */
    MoveLimiter(int minApplications, ToIntFunction<String> readyNodes) {
        this.minApplications = minApplications;
        this.readyNodes = readyNodes;
    }

    /**
     * Sets the number of an application's incoming copies for each destination and move reason, as computed by
     * {@link IncomingCopyCounter}.
     */
    void update(AppKey key, Map<Turn, Integer> copies) {
        Map<Turn, Integer> before = copies.isEmpty() ? incoming.remove(key) : incoming.put(key, copies);
        if (before != null) {
            count(before, -1);
        }
        count(copies, 1);
    }

    private void count(Map<Turn, Integer> copies, int sign) {
        copies.forEach((turn, count) -> {
            Queue queue = queue(turn);
            queue.applications += sign;
            queue.copies += sign * count;
        });
    }

    boolean mayMove(AppKey key, Turn turn) {
        return incoming.getOrDefault(key, Map.of()).containsKey(turn) || isFree(turn);
    }

    private boolean isFree(Turn turn) {
        Queue queue = queues.get(turn);
        return queue == null
                || queue.applications < minApplications
                || queue.copies < COPIES_PER_NODE * readyNodes.applyAsInt(turn.cluster());
    }

    private Queue queue(Turn turn) {
        return queues.computeIfAbsent(turn, t -> new Queue());
    }

    /**
     * Sets the queues in which an application waits for permission to move, one for each destination and move reason.
     */
    void setWaiting(AppKey key, Set<Turn> turns) {
        Set<Turn> before = turns.isEmpty() ? awaited.remove(key) : awaited.put(key, Set.copyOf(turns));
        if (before != null) {
            before.forEach(turn -> queue(turn).waiting.remove(key));
        }
        turns.forEach(turn -> queue(turn).waiting.add(key));
    }

    /** Removes and returns the next application whose turn has come; null = none. */
    @Nullable
    AppKey takeNext() {
        queues.values().removeIf(queue -> queue.applications == 0 && queue.waiting.isEmpty());
        for (Map.Entry<Turn, Queue> entry : queues.entrySet()) {
            if (!entry.getValue().waiting.isEmpty() && isFree(entry.getKey())) {
                AppKey next = entry.getValue().waiting.first();
                setWaiting(next, Set.of());
                return next;
            }
        }
        return null;
    }
}
