package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Instant;
import java.util.Map;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * One run of a component with a deadline.
 *
 * @param generation the newest version that belongs to this run
 * @param jobs the hash of the Jobs' manifests
 * @param spec what that version asks
 * @param finishBy the deadline. Publishing the same document again does not postpone it
 * @param plan null = the run starts without a comparison of times
 */
@Value.Builder
@RecordStyle
public record JobRun(
        long generation,
        String jobs,
        RunSpec spec,
        Instant finishBy,
        State state,
        @Nullable Plan plan) implements WithJobRun {

    /** The states of a run. */
    public enum State {
        /** The run waits for its planned start, or for the removal of the last run's Jobs. */
        Waiting,
        /** The run starts as soon as a cluster takes it. */
        @JsonEnumDefaultValue
        Due,
        /** A cluster has been told to run the Jobs. */
        Started
    }

    /**
     * The chosen cluster and start.
     *
     * @param values the expected mean of each objective during the run
     * @param savedByWaiting the gain over the baseline, in per cent
     * @param why the gains as sentences
     */
    public record Plan(
            String cluster,
            Instant start,
            Map<Objective, Double> values,
            double savedByWaiting,
            String why,
            Baseline baseline) {}

    /**
     * What a start at once would have been, by the forecast of that time.
     *
     * @param savedByChoosing the gain of its cluster over the average candidate, in per cent
     */
    public record Baseline(
            String cluster,
            Instant start,
            Map<Objective, Double> values,
            double savedByChoosing,
            EstimatedConsumption perHour) {}

    public boolean waits() {
        return state == State.Waiting;
    }

    /** Returns what the run would have used per hour without waiting; null = it has not waited. */
    public @Nullable EstimatedConsumption perHourAtOnce() {
        return state == State.Started && plan != null && plan.start.isAfter(plan.baseline.start)
                ? plan.baseline.perHour
                : null;
    }

    /** Says what a waiting run waits for, as the predicate of a sentence. */
    public String describeWait() {
        return (plan == null
                        ? "starts when the Jobs of its last run are removed"
                        : "waits to start in " + plan.cluster + " at " + plan.start)
                + ", and must finish by " + finishBy;
    }

    /** Returns the sentences on the wait of a component, with its gains. */
    public String explainWait(String component) {
        return component + " " + describeWait() + "." + (plan == null ? "" : " " + plan.why);
    }
}
