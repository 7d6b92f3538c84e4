package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.LeaveReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers about the components whose data moves with them. */
public final class DataMoves {
    private DataMoves() {}

    /** Returns the components of the newest wish that have {@code data}. */
    public static List<ComponentSpec> components(DecisionDraft draft) {
        return draft.input.spec().components().stream()
                .filter(component -> component.data() != null)
                .toList();
    }

    /** Returns a component's {@code data} in the newest wish; empty = it has none, or is not wanted any more. */
    public static Optional<DataSpec> settings(DecisionDraft draft, String component) {
        return draft.input
                .wish()
                .wanted()
                .flatMap(spec -> spec.component(component))
                .map(ComponentSpec::data);
    }

    /** Whether a component must run nowhere, because the last changes of its data are being copied, or its home has yet to say whether there is any. */
    public static boolean isStopped(DecisionDraft draft, String component) {
        String home = draft.data.home(component);
        boolean mayBeEmpty = home != null
                && draft.data.status(component).neverServed()
                && settings(draft, component).isPresent()
                && draft.hasCopy(component, home, CopyState.Retired);
        return mayBeEmpty
                || draft.data
                        .status(component)
                        .openTransfer()
                        .filter(Transfer::stopsComponent)
                        .isPresent();
    }

    /** Returns what a cluster last reported of a component's data, for whichever command. */
    public static Optional<DataReport> report(DecisionDraft draft, String component, String cluster) {
        return Optional.ofNullable(draft.input
                        .facts()
                        .observed(cluster, draft.input.application().component(component)))
                .map(ObservedCopy::data);
    }

    /** Returns the report on a copy's data for the copy's latest command; empty = none yet, or the copy gets a new command now. */
    public static Optional<DataReport> confirmedReport(DecisionDraft draft, @Nullable CopyDraft copy) {
        return confirmed(draft, copy).map(ObservedCopy::data);
    }

    /** Returns the whole report for a copy's latest command; see {@link #confirmedReport}. */
    public static Optional<ObservedCopy> confirmed(DecisionDraft draft, @Nullable CopyDraft copy) {
        return copy == null || copy.before == null || copy.changed()
                ? Optional.empty()
                : Optional.ofNullable(draft.input.seen(copy.before));
    }

    /** Whether the agent keeps the pods of a Retired copy running, because their data could not be saved. */
    public static boolean refusesToStop(DecisionDraft draft, @Nullable CopyDraft copy) {
        return confirmed(draft, copy)
                .filter(seen -> ComponentReport.STOP_REFUSED.equals(seen.reason()))
                .isPresent();
    }

    /** Returns how the task of a copy has ended; empty = it has none, or the task has not ended. */
    public static Optional<TaskResult> result(DecisionDraft draft, @Nullable CopyDraft copy) {
        DataTask task = copy == null ? null : copy.dataTask();
        return task == null ? Optional.empty() : confirmedReport(draft, copy).flatMap(report -> report.resultOf(task));
    }

    /** Returns why a component cannot stay in its home, as a clause. A home that is lost is no such reason, since its data cannot be read. */
    public static Optional<String> reasonToLeave(DecisionDraft draft, String component, String home) {
        return draft.input
                .facts()
                .leaving(home)
                .or(() -> exclusion(draft, component, home))
                .map(LeaveReason::text)
                .or(() -> draft.failures
                        .in(component, home)
                        .filter(failure -> draft.hasCopy(component, home, CopyState.Preparing))
                        .map(Failure::message))
                .map(Phrases::clause);
    }

    /** Returns why the scores rule a cluster out even for a component that runs there. */
    public static Optional<LeaveReason> exclusion(DecisionDraft draft, String component, String cluster) {
        return Optional.ofNullable(draft.input.usableSheet())
                .flatMap(sheet -> sheet.component(component))
                .flatMap(scores -> ClusterSelector.exclusion(scores, cluster));
    }

    /** Whether a component can do without the old copies of its data. Somebody may need them for a repair during a pause, or while the home reports an obstacle. */
    public static boolean mayDeleteOldData(DecisionDraft draft, String name) {
        Slot slot = Slot.first(name);
        return draft.serves(slot)
                && draft.input.pause() == null
                && confirmedReport(draft, draft.targetCopy(slot))
                        .filter(home -> home.obstacle() == null)
                        .isPresent();
    }

    /** Whether a copy needs a permit that nobody has asked for, as under a lead of an earlier release. Its cluster is not at fault. */
    public static boolean lacksPermit(DecisionDraft draft, CopyDraft copy) {
        return draft.data.hasStatus(copy.component) && copy.dataTask() == null;
    }

    /** Returns the time of the next attempt if the wait begins now. The wait doubles with each failure. */
    public static Instant nextAttempt(DecisionDraft draft, DataStatus status) {
        return draft.input
                .wallClock()
                .plusNanos(draft.input.limits().blip() << (status.failures().size() - 1));
    }

    public static long secondsSince(DecisionDraft draft, Instant time) {
        return Math.max(
                0,
                Duration.between(time, draft.input.wallClock()).plusMillis(500).toSeconds());
    }

    /** Whether the home reports that no pod of a copy is ready, so that waiting spares nobody a pause. */
    public static boolean isDown(DecisionDraft draft, CopyDraft home) {
        return confirmedReport(draft, home).isPresent() && !draft.hasReadyPods(home);
    }
}
