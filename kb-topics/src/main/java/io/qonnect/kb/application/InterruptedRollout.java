package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far a roll-out had come when its decisions were lost. A restore stores this with the baseline, so that the lead's
 * first decision changes the version of no copy.
 *
 * @param wave the wave at the time of the backup, from 1
 * @param message why the roll-out had stopped; null = it had not
 * @param updated the clusters that run the newest wish, by component
 */
public record InterruptedRollout(
        State state, int wave, @Nullable String message, Map<String, List<String>> updated) {
    /** The states of an unfinished roll-out, as in a decision. */
    public enum State {
        Progressing,
        /** This is also what a state counts as that only a newer release knows. */
        @JsonEnumDefaultValue
        Halted,
        RolledBack
    }

    public InterruptedRollout {
        Objects.requireNonNull(state, "state");
        wave = Math.max(1, wave);
        updated = updated == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(updated));
    }

    public InterruptedRollout withUpdated(Map<String, List<String>> clusters) {
        return new InterruptedRollout(state, wave, message, clusters);
    }
}
