package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.time.Duration;
import java.util.List;

/**
 * A component's request that the data in its claims moves with it.
 *
 * @param store name of the Secret with the object store's address and keys
 * @param maxPauseSeconds the longest time for which a move may stop the component; at least 1
 * @param keepOldSeconds how long the old claims and the snapshots stay after a move
 * @param moveFor what may cause a move
 */
public record DataSpec(String store, long maxPauseSeconds, long keepOldSeconds, MoveFor moveFor) {
    public static final long DEFAULT_MAX_PAUSE_SECONDS = Duration.ofMinutes(2).toSeconds();
    public static final long DEFAULT_KEEP_OLD_SECONDS = Duration.ofDays(7).toSeconds();

    /** The least time between moves for a gain, if the application sets no cooldown. */
    public static final long DEFAULT_COOLDOWN_SECONDS = Duration.ofDays(1).toSeconds();

    /** The keys that the store's Secret must have. They are the names of restic's variables. */
    public static final List<String> REQUIRED_KEYS =
            List.of("RESTIC_REPOSITORY", "RESTIC_PASSWORD", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY");

    /** The causes of a move with data. */
    public enum MoveFor {
        /** The component cannot stay, because of a drain, a constraint or an affinity. */
        @JsonEnumDefaultValue
        Need,
        /** A better score is a cause, too. */
        Gain
    }

    /** Returns the least time between two moves of an application's data for a gain. */
    public static long cooldownSeconds(ApplicationSpec spec) {
        return spec.cooldownSeconds() > 0 ? spec.cooldownSeconds() : DEFAULT_COOLDOWN_SECONDS;
    }

    /** Returns the default settings for a store. */
    public static DataSpec of(String store) {
        return new DataSpec(store, DEFAULT_MAX_PAUSE_SECONDS, DEFAULT_KEEP_OLD_SECONDS, MoveFor.Need);
    }
}
