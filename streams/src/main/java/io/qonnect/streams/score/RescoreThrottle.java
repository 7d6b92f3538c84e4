package io.qonnect.streams.score;

import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Paces the scoring of applications whose readings have changed. Readings may change constantly, and each reading
 * affects many applications. These applications are therefore scored in rounds (sweeps), with a pause that grows with
 * the size of the sweep.
 */
final class RescoreThrottle {

    /**
     * Pause between two rounds of rescoring, per application in the round. Scoring one application takes well under a
     * hundredth of this time.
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
}
