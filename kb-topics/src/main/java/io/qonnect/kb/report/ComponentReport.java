package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Observed state of the copy of a component in this cluster.
 *
 * @param component key of the component
 * @param stamp highest stamp acted on; everything said here is about it
 * @param generation generation of the command at that stamp
 * @param condition condition of the copy
 * @param podsScheduled whether all pods of the copy are bound to nodes (they count in the node reports that follow)
 * @param readyReplicas ready pods of its workloads
 * @param wantedReplicas pods its workloads want
 * @param reason CamelCase code such as {@code AlreadyExists} or {@code StaleCommand}; null when nothing is to be said
 * @param message one sentence; null likewise
 * @param completed whether it has done all its work: it is of Jobs only, and all of them are complete
 * @param kept the claims that stay with their data though it is gone, for people: {@code data-db-0, data-db-1}; null = none
 * @param deadlinePaused whether the time until it must be Available does not run now: an image is pulled, an integration is
 *     built, a node is being added, or a person has paused the roll-out. Another cluster would not be faster
 * @param work its CronJobs and unfinished Jobs; null = it has none, or its agent is too old to say
 * @param entries addresses at which users reach the copy, by object such as {@code Service/web}; an empty list = the
 *     object has none yet
 * @param idle whether it is Available without a pod, because its autoscaler has put it to sleep
 * @param images images that an operator has built for its objects
 */
public record ComponentReport(
        ComponentKey component,
        Stamp stamp,
        long generation,
        CopyCondition condition,
        boolean podsScheduled,
        int readyReplicas,
        int wantedReplicas,
        @Nullable String reason,
        @Nullable String message,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean completed,
        @Nullable String kept,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean deadlinePaused,
        @Nullable Work work,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> entries,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean idle,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BuiltImage> images) {
    /** Reason of a copy that is on its usual way to Available. Its deadline runs, but nothing is wrong. */
    public static final String STARTING = "Starting";

    /** Reason of a copy whose program cannot read its own source, and would fail in every cluster. */
    public static final String INVALID_SOURCE = "InvalidSource";

    public ComponentReport {
        entries = entries == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(entries));
        images = images == null ? List.of() : List.copyOf(images);
    }

    /** Creates the report of a component that has work to do. */
    public ComponentReport(
            ComponentKey component,
            Stamp stamp,
            long generation,
            CopyCondition condition,
            boolean podsScheduled,
            int readyReplicas,
            int wantedReplicas,
            @Nullable String reason,
            @Nullable String message) {
        this(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                false,
                null,
                false,
                null,
                Map.of(),
                false,
                List.of());
    }

    /** Returns a copy for a component that has done all its work. */
    public ComponentReport complete() {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                true,
                kept,
                deadlinePaused,
                work,
                entries,
                idle,
                images);
    }

    /** Returns a copy for a component that left claims. */
    public ComponentReport keeping(String claims) {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                completed,
                claims,
                deadlinePaused,
                work,
                entries,
                idle,
                images);
    }

    /** Returns a copy for a component whose deadline does not run. */
    public ComponentReport withDeadlinePaused() {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                completed,
                kept,
                true,
                work,
                entries,
                idle,
                images);
    }

    /** Returns a copy with these CronJobs and unfinished Jobs. */
    public ComponentReport withWork(Work seen) {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                completed,
                kept,
                deadlinePaused,
                seen.equals(Work.NONE) ? null : seen,
                entries,
                idle,
                images);
    }

    /** Returns the CronJobs and unfinished Jobs, or {@link Work#NONE}. */
    public Work workOrNone() {
        return work == null ? Work.NONE : work;
    }

    /** Returns a copy with these addresses of its entries. */
    public ComponentReport withEntries(Map<String, List<String>> addresses) {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                completed,
                kept,
                deadlinePaused,
                work,
                addresses,
                idle,
                images);
    }

    /** Returns a copy with another reason and message. */
    public ComponentReport withReason(@Nullable String code, String text) {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                code,
                text,
                completed,
                kept,
                deadlinePaused,
                work,
                entries,
                idle,
                images);
    }

    /** Returns a copy that is in another condition, without a reason. */
    public ComponentReport withCondition(CopyCondition other, boolean asleep) {
        return new ComponentReport(
                component,
                stamp,
                generation,
                other,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                null,
                null,
                completed,
                kept,
                false,
                work,
                entries,
                asleep,
                images);
    }

    /** Returns a copy with these images. */
    public ComponentReport withImages(List<BuiltImage> built) {
        return new ComponentReport(
                component,
                stamp,
                generation,
                condition,
                podsScheduled,
                readyReplicas,
                wantedReplicas,
                reason,
                message,
                completed,
                kept,
                deadlinePaused,
                work,
                entries,
                idle,
                built);
    }

    /** Whether the reason says what the copy waits for in normal work, rather than what is wrong. */
    public boolean waitsAsUsual() {
        return deadlinePaused || STARTING.equals(reason);
    }
}
