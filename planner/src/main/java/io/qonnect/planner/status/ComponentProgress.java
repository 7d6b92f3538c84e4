package io.qonnect.planner.status;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.report.ComponentReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a component towards the newest version of its application. Both the states shown by {@code get} and
 * the labels of the metrics are derived from this record.
 *
 * @param phase the component's current phase
 * @param decided whether a decision has taken the newest version into account
 * @param stalled whether a fault keeps the newest copy from becoming Available
 * @param spread the progress of each slot; null = the component is not spread
 */
public record ComponentProgress(
        Phase phase,
        boolean decided,
        boolean stalled,
        @Nullable SpreadProgress spread) {

    /** The phases of a component. */
    public enum Phase {
        /** The newest version of the component serves and is Available, or has run to completion. */
        Serving,
        /** The newest copy serves as in the phase Serving, but old copies have yet to be removed. */
        Retiring,
        /** The copy serves the newest application version and is Available, while an old one still runs. */
        Draining,
        /** The copy serves, and is not Available with the newest application version. */
        RollingOut,
        /** The copy should serve, and has no ready pod. */
        Down,
        /** One copy serves while its successor starts. */
        Replacing,
        /** The component moves with its data, or waits for its turn to do so. It is stopped for a part of the move. */
        MovingData,
        /** The component's Jobs wait for their planned start. */
        Scheduled,
        /** A copy starts, and none serves. */
        Starting,
        /**
         * The component runs nowhere. Either no cluster is chosen yet, or the component must never run twice and has
         * stopped in its old cluster before starting in the new one.
         */
        Absent,
        /** The cluster of the copy is lost. */
        FailingOver,
        /** No cluster can take the component. */
        Pending,
        /** A spread component serves, but in fewer clusters than it asks for, because no further one can take it. */
        Partial,
        /** The roll-out of a spread component has stopped, or was rolled back. */
        Halted,
        /** The component or its application was deleted, but has yet to be removed from some cluster. */
        Deleting,
        /** The component or its application was deleted, and has been removed from all clusters. */
        Deleted
    }

    /**
     * Derives the progress of a component.
     *
     * @param wish the application's newest version; null = none is known
     * @param decision the application's newest decision; null = there is none
     * @param reports returns a cluster's last report on the component; null = there is none
     * @param offline tells whether a cluster does not report
     */
    public static ComponentProgress of(
            @Nullable Wish wish,
            @Nullable Decision decision,
            String component,
            Function<String, @Nullable ComponentReport> reports,
            Predicate<String> offline) {
        List<ReportedCopy> copies = decision == null
                ? List.of()
                : decision.copiesOf(component).stream()
                        .map(copy -> new ReportedCopy(copy, reports.apply(copy.cluster())))
                        .toList();
        List<PendingComponent> pending = decision == null
                ? List.of()
                : decision.pending().stream()
                        .filter(one -> one.component().equals(component))
                        .toList();
        boolean decided = decision != null && (wish == null || decision.generation() >= wish.generation());
        long generation = wish == null ? 0 : wish.generation();
        Optional<ApplicationSpec> wanted = Optional.ofNullable(wish).flatMap(Wish::wanted);
        ComponentSpec spec =
                wanted.flatMap(application -> application.component(component)).orElse(null);
        SpreadProgress spread = SpreadProgress.of(
                spec,
                wanted.flatMap(application -> spreadOf(application, component)).orElse(null),
                generation,
                copies,
                pending,
                reports,
                offline);
        Phase phase;
        if (spec == null) {
            phase = copies.isEmpty() ? Phase.Deleted : Phase.Deleting;
        } else if (decision == null) {
            phase = Phase.Absent;
        } else if (decided && decision.waitingRun(component).isPresent()) {
            phase = Phase.Scheduled;
        } else if (spread != null) {
            phase = ofSpread(spread, decided ? decision.rollout() : null, component);
        } else if (decision.transfer(component) != null && !has(copies, CopyState.Stranded)) {
            phase = Phase.MovingData;
        } else if (isFinished(decision.choice(component), copies)) {
            phase = has(copies, CopyState.Retired) ? Phase.Retiring : Phase.Serving;
        } else if (decision.data().getOrDefault(component, DataStatus.NONE).neverServed()
                && pending.stream().allMatch(one -> one.has(PendingReason.DATA_MOVING))) {
            // the start goes on while the component leaves a first cluster that has none of its data
            phase = Phase.Starting;
        } else if (pending.stream().anyMatch(one -> one.has(PendingReason.DATA_QUEUED))) {
            Phase meanwhile = ofCopies(copies, generation);
            phase = meanwhile == Phase.Serving || meanwhile == Phase.Retiring ? Phase.MovingData : meanwhile;
        } else {
            phase = pending.isEmpty() ? ofCopies(copies, generation) : Phase.Pending;
        }
        return new ComponentProgress(phase, decided, spread == null ? isStalled(copies) : spread.isStalled(), spread);
    }

    /** Whether a fault keeps the newest copy from becoming Available. A broken copy whose successor starts does not count. */
    static boolean isStalled(List<ReportedCopy> copies) {
        CopyState newest = has(copies, CopyState.Preparing) ? CopyState.Preparing : CopyState.Serving;
        return copies.stream().anyMatch(copy -> copy.is(newest) && copy.isStalled());
    }

    private static Phase ofSpread(SpreadProgress spread, @Nullable Rollout rollout, String component) {
        if (spread.matchesNoSite()) {
            return Phase.Pending;
        }
        Phase phase = spread.phase();
        if (rollout == null
                || !rollout.components().contains(component)
                || phase == Phase.Down
                || phase == Phase.FailingOver) {
            return phase;
        }
        if (rollout.isStalled()) {
            return Phase.Halted;
        }
        // the last wave can still be rolled back, although every copy has the new version
        return rollout.state() == Rollout.State.Progressing && rollout.wave() > 0 && spread.answers()
                ? Phase.RollingOut
                : phase;
    }

    /**
     * Whether the component has completed its work and no copy runs. A Stranded copy is ignored, because a completed
     * component needs no replacement.
     */
    static boolean isFinished(@Nullable ClusterChoice choice, List<ReportedCopy> copies) {
        return choice != null
                && choice.done() != null
                && copies.stream().noneMatch(copy -> copy.copy().state().runs() && !copy.is(CopyState.Stranded));
    }

    /** Returns the phase of the copies in one slot. */
    static Phase ofCopies(List<ReportedCopy> copies, long generation) {
        // Ignore an old copy whose Ingress or load balancer only forwards traffic to the new cluster. It stays for
        // minutes after the move has finished.
        List<ReportedCopy> working = copies.stream()
                .filter(copy -> !copy.is(CopyState.Draining) || !copy.copy().unannounced())
                .toList();
        Phase phase = ofWorkingCopies(working, generation);
        return phase == Phase.Serving && working.size() < copies.size() ? Phase.Retiring : phase;
    }

    private static Phase ofWorkingCopies(List<ReportedCopy> copies, long generation) {
        if (has(copies, CopyState.Stranded)) {
            return Phase.FailingOver;
        }
        List<ReportedCopy> serving =
                copies.stream().filter(copy -> copy.is(CopyState.Serving)).toList();
        if (serving.isEmpty()) {
            return copies.stream().anyMatch(copy -> copy.copy().state().runs()) ? Phase.Starting : Phase.Absent;
        }
        if (has(copies, CopyState.Preparing)) {
            return Phase.Replacing;
        }
        if (serving.stream().anyMatch(copy -> copy.copy().generation() < generation)) {
            return Phase.RollingOut;
        }
        boolean available = serving.stream().allMatch(ReportedCopy::isAvailable);
        if (has(copies, CopyState.Draining)) {
            return available ? Phase.Draining : Phase.RollingOut;
        }
        if (!available) {
            return serving.stream().allMatch(ReportedCopy::hasReadyPods) ? Phase.RollingOut : Phase.Down;
        }
        return has(copies, CopyState.Retired) ? Phase.Retiring : Phase.Serving;
    }

    private static boolean has(List<ReportedCopy> copies, CopyState state) {
        return copies.stream().anyMatch(copy -> copy.is(state));
    }

    /** Returns the spread of a component. An entry that follows its pods has a slot beside each of theirs. */
    public static Optional<Spread> spreadOf(ApplicationSpec application, String component) {
        String pods = application
                .component(component)
                .map(ComponentSpec::entry)
                .filter(entry -> entry.policy() == EntrySpec.Policy.Follows)
                .map(EntrySpec::of)
                .orElse(component);
        return application.component(pods).map(ComponentSpec::spread);
    }
}
