package io.qonnect.kb.application;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The deadline of a component of Jobs, within which the lead chooses the start. Exactly one of {@code finishBy} and {@code withinSeconds} is set.
 *
 * @param countedFrom the time from which {@code withinSeconds} counts; null = the time at which the version is published
 */
public record RunSpec(
        @Nullable Instant finishBy,
        @Nullable Long withinSeconds,
        @Nullable Instant countedFrom,
        long takesSeconds) {

    public RunSpec {
        if ((finishBy == null) == (withinSeconds == null)) {
            throw new IllegalArgumentException("a run has either a time or a duration as its deadline");
        }
    }

    public Duration takes() {
        return Duration.ofSeconds(takesSeconds);
    }

    /** Returns the deadline. {@code now} stands in for the time of publishing in a dry run. */
    public Instant deadline(Instant now) {
        return withinSeconds == null
                ? Objects.requireNonNull(finishBy)
                : Objects.requireNonNullElse(countedFrom, now).plusSeconds(withinSeconds);
    }

    /** Fixes the start of a duration. Versions that are made from the stored one, as by {@code set qos} or a restore, then keep the deadline. */
    RunSpec publishedAt(Instant time) {
        return withinSeconds == null || countedFrom != null
                ? this
                : new RunSpec(null, withinSeconds, time.truncatedTo(ChronoUnit.SECONDS), takesSeconds);
    }
}
