package io.qonnect.planner.status;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.status.ComponentProgress.Phase;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one slot of a spread component.
 *
 * @param phase the phase that a component would have with only the copies of this slot
 * @param copy the copy that the state is about; null = the slot has none
 * @param copies all copies in the slot, of which two run during a move
 * @param pending why no cluster can take the slot; null = one can
 * @param cause what the slot offers to users
 */
public record SlotProgress(
        Slot slot,
        SlotState state,
        Phase phase,
        @Nullable ReportedCopy copy,
        List<ReportedCopy> copies,
        @Nullable PendingComponent pending,
        HealthCause cause) {

    /**
     * Derives the progress of a slot.
     *
     * @param generation the generation of the application's newest version
     * @param reports returns a cluster's last report on the component; null = there is none
     * @param offline tells whether a cluster does not report
     */
    static SlotProgress of(
            Slot slot,
            List<ReportedCopy> copies,
            @Nullable PendingComponent pending,
            long generation,
            Function<String, @Nullable ComponentReport> reports,
            Predicate<String> offline) {
        boolean waits = pending != null && !pending.has(PendingReason.SPREAD_AWAITED);
        Phase phase = waits
                ? Phase.Pending
                : copies.isEmpty() ? Phase.Starting : ComponentProgress.ofCopies(copies, generation);
        ComponentHealth best =
                ComponentHealth.ofBestCopy(copies, reports, offline).orElse(null);
        if (best != null && best.copy() != null) {
            ReportedCopy copy = best.copy();
            return new SlotProgress(
                    slot, ofReachedCopy(copy, best.cause(), offline), phase, copy, copies, pending, best.cause());
        }
        ReportedCopy copy = Stream.of(CopyState.Preparing, CopyState.Stranded, CopyState.Draining, CopyState.Retired)
                .flatMap(state -> copies.stream().filter(one -> one.is(state)))
                .findFirst()
                .orElse(null);
        SlotState state = waits ? SlotState.Pending : withoutReachedCopy(slot, copy, offline);
        boolean lost = copies.stream().anyMatch(one -> one.is(CopyState.Stranded));
        HealthCause cause = lost
                ? HealthCause.ClusterLost
                : switch (state) {
                    case Failing, Pending -> HealthCause.NeverRan;
                    case Offline -> HealthCause.ClusterSilent;
                    case Starting, Leaving, Serving -> HealthCause.NotUpYet;
                };
        return new SlotProgress(slot, state, phase, copy, copies, pending, cause);
    }

    /** Returns the state of a slot by the copy that gets its calls. */
    private static SlotState ofReachedCopy(ReportedCopy copy, HealthCause cause, Predicate<String> offline) {
        if (offline.test(copy.copy().cluster())) {
            return SlotState.Offline;
        }
        ComponentReport report = copy.report();
        if (cause == HealthCause.NoReadyPod) {
            // the pods of a StatefulSet end before their successors start
            return report == null || (!copy.isStalled() && report.hasNormalWaitReason())
                    ? SlotState.Starting
                    : SlotState.Failing;
        }
        return copy.isStalled() ? SlotState.Failing : SlotState.Serving;
    }

    private static SlotState withoutReachedCopy(Slot slot, @Nullable ReportedCopy copy, Predicate<String> offline) {
        if (copy == null) {
            return SlotState.Starting;
        }
        if (copy.is(CopyState.Retired) || copy.is(CopyState.Draining)) {
            // a numbered slot gets another cluster, but a site does not
            return slot.isSite() ? SlotState.Leaving : SlotState.Starting;
        }
        if (copy.is(CopyState.Stranded) || offline.test(copy.copy().cluster())) {
            return SlotState.Offline;
        }
        return copy.isStalled() ? SlotState.Failing : SlotState.Starting;
    }

    /** Returns this slot as one that the newest version does not want. */
    SlotProgress leaving() {
        return new SlotProgress(slot, SlotState.Leaving, phase, copy, copies, null, cause);
    }

    /** Returns the cluster of the slot's copy, or its site; null = a numbered slot has no copy. */
    public @Nullable String cluster() {
        return copy == null ? slot.site() : copy.copy().cluster();
    }

    /** Whether the slot is known to have a ready pod, or needs none. A slot whose new pods fail may still have old ones. */
    public boolean answers() {
        return state != SlotState.Offline && cause.status() != HealthStatus.Down;
    }

    /** Whether a fault keeps the newest copy of the slot from becoming Available. */
    boolean isStalled() {
        return state == SlotState.Failing || ComponentProgress.isStalled(copies);
    }

    /**
     * Whether the slot is a site that nobody waits for: one that is offline, cordoned or drained. Such sites are usual in a
     * fleet, and can stay so for days.
     */
    boolean isSkipped() {
        return slot.isSite() && (state == SlotState.Offline || state == SlotState.Pending);
    }
}
