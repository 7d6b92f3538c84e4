package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far the newest wish has reached the spread components of an application. The copies that have the wish are those
 * of its generation.
 *
 * @param baseline the generation of the last wish that was rolled out completely; null = there is none yet
 * @param generation the wish that is being rolled out
 * @param wave the present wave, from 1; 0 = the wish goes to all copies at once
 * @param waves the number of waves, including the last one, which takes the remaining copies
 * @param components the components that get the wish in waves, sorted; all others got it at once
 * @param message what the roll-out waits for, or why it has stopped; null = nothing is unusual
 * @param leaving for each component, the sites that the wish takes away in waves, sorted. A site stays listed after its copy has ended, so that a rollback can restore the copy
 * @param skipped the clusters that an operator has taken out of the waves, sorted
 */
public record Rollout(
        State state,
        @Nullable Long baseline,
        long generation,
        int wave,
        int waves,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> components,
        @Nullable String message,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> leaving,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> skipped) {
    /** The states of a roll-out. */
    public enum State {
        /** The wish is on its way, and has not proved itself yet. */
        Progressing,
        /** The wish has proved itself, and is the baseline. */
        Complete,
        /** A copy failed with the wish. Copies that have the wish keep it, and no others get it. */
        Halted,
        /** A copy failed with the wish, and all copies are to run the baseline. */
        RolledBack,
        /** A state that only a newer release knows. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    public Rollout {
        skipped = skipped == null ? List.of() : List.copyOf(skipped);
        leaving = leaving == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(leaving));
        components = components == null ? List.of() : List.copyOf(components);
    }

    /** Whether the roll-out goes on only after {@code qonnect resume} or with a new wish. */
    @JsonIgnore
    public boolean isStalled() {
        return state != State.Progressing && state != State.Complete;
    }

    /** Returns the sites that the wish takes away from a component in waves. */
    public List<String> leavingSites(String component) {
        return leaving.getOrDefault(component, List.of());
    }

    public Rollout withSkipped(List<String> sites) {
        return new Rollout(state, baseline, generation, wave, waves, components, message, leaving, sites);
    }
}
