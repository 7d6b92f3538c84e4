package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The waves in which a new version reaches the copies of spread components.
 *
 * @param waves how many copies of each component have the version after each wave. A last wave takes the remaining
 *     copies
 * @param soakSeconds for how long the copies of a wave must be Available before the next wave begins
 */
public record RolloutSpec(List<Wave> waves, long soakSeconds, OnFailure onFailure) {
    /** The reaction to a copy that fails with the new version. */
    public enum OnFailure {
        /** The copies that have the version keep it, and no others get it. */
        @JsonEnumDefaultValue
        Pause,
        /** The copies that have the version go back to the last one that was rolled out completely. */
        Rollback
    }

    /** A number of copies, or a share of all copies. */
    public record Wave(
            int amount,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean percent) {
        /** The last wave of every roll-out, which {@link RolloutSpec#waves} does not list. */
        public static final Wave ALL = new Wave(100, true);

        /** Returns the wave as a document writes it, such as {@code 1} or {@code 25%}. */
        public String text() {
            return amount + (percent ? "%" : "");
        }

        /** Returns the number of copies that this wave stands for, at least 1. A share is rounded up. */
        public int of(int copies) {
            return Math.max(1, Math.min(copies, percent ? (copies * amount + 99) / 100 : amount));
        }
    }

    public RolloutSpec {
        waves = List.copyOf(waves);
    }

    /**
     * Returns how many of a component's copies have the version after a wave.
     *
     * @param wave the number of the wave, from 1
     */
    public int copiesAfter(int wave, int copies) {
        return wave > waves.size()
                ? copies
                : waves.stream()
                        .limit(wave)
                        .mapToInt(earlier -> earlier.of(copies))
                        .max()
                        .orElse(0);
    }
}
