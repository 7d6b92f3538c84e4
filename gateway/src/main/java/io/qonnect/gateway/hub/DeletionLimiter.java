package io.qonnect.gateway.hub;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Holds deletions of applications back when there are so many that they look like an accident. Thread safe. */
final class DeletionLimiter {
    static final String HELD = "DeletionHeld";
    static final int MAX_DELETIONS = 5;

    /**
     * How long each deletion is delayed. The other deletions of a {@code kubectl delete --all} arrive meanwhile, so
     * that even the first one is recognised as part of a mass deletion.
     */
    static final Duration GRACE = Duration.ofSeconds(3);

    private static final Duration WINDOW = Duration.ofMinutes(1);

    /** When each recent deletion was let through, by resource. */
    private final Map<String, Instant> passed = new HashMap<>();

    enum Verdict {
        Pass,
        Wait,
        Hold
    }

    /**
     * Decides whether a deleted resource may delete its application now. Returns {@code Wait} during {@link #GRACE},
     * and {@code Hold} if there are more than {@link #MAX_DELETIONS} deletions within {@link #WINDOW}.
     *
     * <p>Once one deletion is held, all of its namespace are held until an operator runs {@code qonnect resume --deletions}. The hold is
     * recorded in the resources' status, so it survives a change of leader.
     *
     * @param requested all resources whose deletion would delete an application, including {@code resource}
     * @param resumedAt when an operator last resumed the deletions of a namespace
     */
    synchronized Verdict verdict(
            HubResource resource,
            List<HubResource> requested,
            Function<String, Optional<Instant>> resumedAt,
            Instant now) {
        if (isResumed(resource, resumedAt)) {
            return Verdict.Pass;
        }
        Instant deletedAt = Objects.requireNonNull(resource.deletedAt());
        if (now.isBefore(deletedAt.plus(GRACE))) {
            return Verdict.Wait;
        }
        passed.entrySet()
                .removeIf(entry -> entry.getValue().plus(WINDOW).isBefore(now)
                        || resumedAt
                                .apply(entry.getKey().split("/", -1)[0])
                                .filter(entry.getValue()::isBefore)
                                .isPresent());
        // another team's deletions count only if they may be part of the same accident
        List<HubResource> open = requested.stream()
                .filter(other -> !isResumed(other, resumedAt))
                .filter(other -> other.namespace().equals(resource.namespace())
                        || Duration.between(deletedAt, Objects.requireNonNull(other.deletedAt()))
                                        .abs()
                                        .compareTo(WINDOW)
                                <= 0)
                .toList();
        Set<String> recent = new HashSet<>(passed.keySet());
        open.forEach(other -> recent.add(other.id()));
        if (recent.size() > MAX_DELETIONS
                || open.stream()
                        .anyMatch(other -> other.namespace().equals(resource.namespace())
                                && other.status().reason().equals(HELD))) {
            return Verdict.Hold;
        }
        passed.put(resource.id(), now);
        return Verdict.Pass;
    }

    /**
     * Whether an operator resumed deletions after this resource's deletion was requested. Kubernetes rounds deletion
     * times down to seconds, so a deletion in the same second as the operator's command does not count as resumed.
     */
    private static boolean isResumed(HubResource resource, Function<String, Optional<Instant>> resumedAt) {
        return resumedAt
                .apply(resource.namespace())
                .filter(Objects.requireNonNull(resource.deletedAt()).plusSeconds(1)::isBefore)
                .isPresent();
    }
}
