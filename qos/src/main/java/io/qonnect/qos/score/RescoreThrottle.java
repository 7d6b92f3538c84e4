package io.qonnect.qos.score;

import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Limits how often applications are scored again because of new values in the topic {@code readings}, such as
 * electricity prices. These values may change constantly, and each affects many applications. The applications are
 * therefore collected and scored in rounds. The more applications a round has, the later the next round starts.
 */
final class RescoreThrottle {
    /**
     * Time that each application in a round adds to the wait for the next round. For example, a round of 100
     * applications is followed by the next after 15 s at the earliest.
     */
    private static final Duration PAUSE_EACH = Duration.ofMillis(150);

    private final Set<AppKey> changed = new LinkedHashSet<>();
    private final Set<AppKey> due = new LinkedHashSet<>();
    private Instant startedAt = Instant.EPOCH;
    private Duration pause = Duration.ZERO;

    void add(AppKey application) {
        changed.add(application);
    }

    boolean has(AppKey application) {
        return changed.contains(application) || due.contains(application);
    }

    /** Removes an application that has been scored. */
    void remove(AppKey application) {
        changed.remove(application);
        due.remove(application);
    }

    /** Begins the next round of rescoring if it is due. A clock that was set back does not delay the round. */
    void advance(Instant now) {
        if (!changed.isEmpty() && Duration.between(startedAt, now).abs().compareTo(pause) >= 0) {
            startedAt = now;
            pause = PAUSE_EACH.multipliedBy(changed.size());
            due.addAll(changed);
            changed.clear();
        }
    }

    Optional<AppKey> next() {
        return due.stream().findFirst();
    }

    /** Removes and returns all applications, whether or not their round is due. */
    Set<AppKey> takeAll() {
        Set<AppKey> all = new LinkedHashSet<>(due);
        all.addAll(changed);
        due.clear();
        changed.clear();
        return all;
    }
}
