package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Choice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.copies.MoveReason;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many applications move at the same time, and queues the others. The limit for drains counts applications
 * that leave draining clusters; the limit for better offers counts all that move. Moving applications are derived from
 * the newest decisions, so a new leader knows them, too.
 */
final class MoveLimiter {
    private final int atOnce;
    private final Map<MoveReason, Queue> queues = new EnumMap<>(MoveReason.class);

    /**
     * Copies whose start waits for an image, a build, a node or a person, and copies that finish their last runs, by application. Such a wait may be long, so
     * these applications do not count against the limit.
     */
    private final Map<AppKey, Set<String>> paused = new HashMap<>();

    private static final class Queue {
        private final TreeSet<AppKey> moving = new TreeSet<>();
        private final TreeSet<AppKey> waiting = new TreeSet<>();
    }

    MoveLimiter(int atOnce) {
        this.atOnce = atOnce;
        for (MoveReason reason : MoveReason.values()) {
            queues.put(reason, new Queue());
        }
    }

    /** Updates whether the start of a copy is waiting. */
    void setPaused(ComponentKey component, String cluster, boolean waits) {
        AppKey key = component.application();
        String place = component.component() + "/" + cluster;
        if (waits) {
            paused.computeIfAbsent(key, k -> new HashSet<>()).add(place);
            return;
        }
        Set<String> places = paused.get(key);
        if (places != null && places.remove(place) && places.isEmpty()) {
            paused.remove(key);
        }
    }

    private boolean hasFree(Queue queue) {
        long moving = paused.isEmpty()
                ? queue.moving.size()
                : queue.moving.stream().filter(key -> !paused.containsKey(key)).count();
        return moving < atOnce;
    }

    private Queue queue(MoveReason reason) {
        return queues.computeIfAbsent(reason, t -> new Queue());
    }

    /**
     * Updates whether an application is moving. Call it when its newest decision or its failures change, or when a
     * cluster starts or stops draining.
     *
     * @param failures clusters on which components failed, with the reason, by component
     * @param draining whether all copies have to leave a cluster
     */
    void update(
            AppKey key,
            @Nullable Decision decision,
            Map<String, Map<String, String>> failures,
            Predicate<String> draining) {
        update(queue(MoveReason.Drain).moving, key, decision, new MoveDetector(failures, draining));
        update(queue(MoveReason.Offer).moving, key, decision, new MoveDetector(failures, cluster -> true));
    }

    private static void update(Set<AppKey> moving, AppKey key, @Nullable Decision decision, MoveDetector detector) {
        if (decision != null && detector.isMoving(decision)) {
            moving.add(key);
        } else {
            moving.remove(key);
        }
    }

    /**
     * Detects moves out of certain clusters.
     *
     * @param failures clusters on which components failed, by component
     * @param from whether moves out of a cluster count
     */
    private record MoveDetector(Map<String, Map<String, String>> failures, Predicate<String> from) {
        boolean isMoving(Decision decision) {
            Set<Copy> pinned = PinnedCopies.of(decision);
            return decision.choices().stream().anyMatch(c -> isMoving(c, decision, pinned));
        }

        /**
         * Whether a component is moving. A component with a stranded copy is failing over, which is not a move. An old
         * entry that only passes calls on has no pods, and would take the turn of others for minutes.
         */
        private boolean isMoving(Choice choice, Decision decision, Set<Copy> pinned) {
            List<Copy> copies = decision.copiesOf(choice.component());
            if (copies.stream().anyMatch(c -> c.state() == CopyState.Stranded)) {
                return false;
            }
            boolean arrived = copies.stream()
                    .anyMatch(c -> c.cluster().equals(choice.cluster()) && c.state() == CopyState.Serving);
            return copies.stream()
                            .filter(c -> !(c.state() == CopyState.Draining && c.unannounced()))
                            .filter(c -> c.state().runs() && !(arrived && pinned.contains(c)))
                            .anyMatch(c -> !c.cluster().equals(choice.cluster()) && from.test(c.cluster()))
                    || isBetweenClusters(choice, copies, decision);
        }

        /**
         * Whether an exclusive component has stopped at its old place and does not serve at the new one yet. A
         * component that failed at the new place does not count, because it may never serve there.
         */
        private boolean isBetweenClusters(Choice choice, List<Copy> copies, Decision decision) {
            String previous = choice.previous();
            boolean failed = failures.getOrDefault(choice.component(), Map.of()).containsKey(choice.cluster());
            return previous != null
                    && from.test(previous)
                    && !failed
                    && copies.stream().anyMatch(c -> c.graceSeconds() != null)
                    && decision.pending(choice.component()) == null
                    && copies.stream()
                            .filter(c -> c.cluster().equals(choice.cluster()))
                            .allMatch(c -> c.state() == CopyState.Preparing);
        }
    }

    boolean mayMove(AppKey key, MoveReason reason) {
        Queue queue = queue(reason);
        return queue.moving.contains(key) || hasFree(queue);
    }

    /** Sets the reasons for which an application waits to move. */
    void setWaiting(AppKey key, Set<MoveReason> reasons) {
        queues.forEach((reason, queue) -> {
            if (reasons.contains(reason)) {
                queue.waiting.add(key);
            } else {
                queue.waiting.remove(key);
            }
        });
    }

    /** Removes and returns the next application that may move; null = none. */
    @Nullable
    AppKey takeNext() {
        for (Queue queue : queues.values()) {
            if (!queue.waiting.isEmpty() && hasFree(queue)) {
                return queue.waiting.pollFirst();
            }
        }
        return null;
    }
}
