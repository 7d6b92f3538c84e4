package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of a trial: a component that exceeded its limits on latency or error rate (its service level) is moved, to
 * test whether it does better in another cluster.
 *
 * @param phase how far the trial has come
 * @param from the cluster in which the level was missed
 * @param missed for each metric that missed its limit, the median of its measurements in that cluster during the window
 * @param steps what happened, in order; for display only
 * @param slow clusters in which the component was found slow, each with the wall-clock time of that finding. For a
 *     while, a better score does not move the component to them
 */
public record TrialMove(
        Phase phase,
        String from,
        Map<String, Double> missed,
        List<String> steps,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Instant> slow) {

    /** The phases of a move that tests whether another cluster improves a component's service level. */
    public enum Phase {
        /**
         * The component has moved. Its latency and error rate are being measured for the period
         * {@code serviceLevel.window}.
         */
        Trying,
        /** The component's service level is clearly better in the new cluster. */
        Improved,
        /**
         * The new cluster cannot be judged, because its measurements did not cover a full period. The component stays
         * there.
         */
        Unmeasured,
        /** The component's service level was no better in the new cluster, so the placement is not the cause. */
        NoBetter,
        /** The component cannot move now. The move starts as soon as it is possible. */
        CannotMove,
        /**
         * The test of another cluster is over. A new one starts when the component again misses its service level for a
         * whole window.
         */
        Over,
        /** A phase that only a newer version of QONNECT knows. */
        @JsonEnumDefaultValue
        UNKNOWN;

        /**
         * Whether a move to another cluster may start in this phase, if the component keeps exceeding its limits on
         * latency or error rate.
         */
        @JsonIgnore
        public boolean isArmed() {
            return this == CannotMove || this == Over;
        }
    }

    public TrialMove {
        missed = missed == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(missed));
        steps = steps == null ? List.of() : List.copyOf(steps);
        slow = slow == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(slow));
    }

    /** Returns a copy of this trial move in the next phase, with one more step recorded. */
    public TrialMove then(Phase next, String step) {
        return new TrialMove(
                next,
                from,
                missed,
                Stream.concat(steps.stream(), Stream.of(step)).toList(),
                slow);
    }

    /**
     * Returns this trial move reset, as if the component had never been tried elsewhere. Only the original cluster and
     * the slow clusters are kept.
     */
    public TrialMove cleared() {
        return new TrialMove(Phase.Over, from, Map.of(), List.of(), slow);
    }

    public TrialMove withSlow(Map<String, Instant> clusters) {
        return new TrialMove(phase, from, missed, steps, clusters);
    }
}
