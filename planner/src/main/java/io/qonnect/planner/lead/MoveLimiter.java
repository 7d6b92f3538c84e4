package io.qonnect.planner.lead;

import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.copies.input.MoveQueueKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many moves into a cluster start at the same time, and queues the other moves. A cluster accepts two
 * incoming copies per ready node. However small the cluster is, {@code minApplications} applications may move in
 * at once. The components of an application move together, so the last application that is admitted may exceed the
 * limit.
 */
final class MoveLimiter {
    private static final int COPIES_PER_NODE = 2;

    private final int minApplications;
    private final ToIntFunction<String> readyNodes;
    private final Map<MoveQueueKey, Queue> queues = new TreeMap<>();
    private final Map<AppKey, Map<MoveQueueKey, Integer>> incoming = new HashMap<>();
    private final Map<AppKey, Set<MoveQueueKey>> awaited = new HashMap<>();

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
    void update(AppKey key, Map<MoveQueueKey, Integer> copies) {
        Map<MoveQueueKey, Integer> before = copies.isEmpty() ? incoming.remove(key) : incoming.put(key, copies);
        if (before != null) {
            count(before, -1);
        }
        count(copies, 1);
    }

    private void count(Map<MoveQueueKey, Integer> copies, int sign) {
        copies.forEach((permit, count) -> {
            Queue queue = queue(permit);
            queue.applications += sign;
            queue.copies += sign * count;
        });
    }

    boolean mayMove(AppKey key, MoveQueueKey permit) {
        return incoming.getOrDefault(key, Map.of()).containsKey(permit) || isFree(permit);
    }

    private boolean isFree(MoveQueueKey permit) {
        Queue queue = queues.get(permit);
        return queue == null
                || queue.applications < minApplications
                || queue.copies < COPIES_PER_NODE * readyNodes.applyAsInt(permit.cluster());
    }

    private Queue queue(MoveQueueKey permit) {
        return queues.computeIfAbsent(permit, t -> new Queue());
    }

    /**
     * Sets the queues in which an application waits for permission to move, one for each destination and move reason.
     */
    void setWaiting(AppKey key, Set<MoveQueueKey> permits) {
        Set<MoveQueueKey> before = permits.isEmpty() ? awaited.remove(key) : awaited.put(key, Set.copyOf(permits));
        if (before != null) {
            before.forEach(permit -> queue(permit).waiting.remove(key));
        }
        permits.forEach(permit -> queue(permit).waiting.add(key));
    }

    /** Removes and returns the next waiting application that may move now; null = none. */
    @Nullable
    AppKey takeNext() {
        queues.values().removeIf(queue -> queue.applications == 0 && queue.waiting.isEmpty());
        for (Map.Entry<MoveQueueKey, Queue> entry : queues.entrySet()) {
            if (!entry.getValue().waiting.isEmpty() && isFree(entry.getKey())) {
                AppKey next = entry.getValue().waiting.first();
                setWaiting(next, Set.of());
                return next;
            }
        }
        return null;
    }
}
