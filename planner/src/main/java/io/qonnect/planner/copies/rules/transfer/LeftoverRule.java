package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Has the old claims of a move deleted when their time is over and the new home serves, and forgets what was deleted. */
public final class LeftoverRule {
    /** The wait after a failed deletion is multiplied by four each time, at most this often. */
    private static final int MAX_BACKOFF_STEPS = 6;

    private LeftoverRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            DataMoves.result(draft, copy)
                    .filter(result -> !awaitsEndOfMove(draft, copy))
                    .ifPresent(result -> recordCleanUp(draft, copy, result));
            releaseIfGivenUp(draft, copy);
        }
        if (draft.input.wish().deleted() || draft.input.usableSheet() != null) {
            draft.data.statuses().forEach((name, status) -> {
                if (DataMoves.settings(draft, name).isEmpty()) {
                    draft.data.forgetStatus(name);
                } else {
                    status.leftovers().forEach(left -> discardIfDue(draft, name, left));
                }
            });
        }
    }

    /** Tells an agent that keeps pods running for the sake of their data that the user has given this data up. */
    private static void releaseIfGivenUp(DecisionDraft draft, CopyDraft copy) {
        String home = draft.data.home(copy.component);
        if (home != null
                && !home.equals(copy.cluster)
                && copy.dataTask() == null
                && DataMoves.refusesToStop(draft, copy)) {
            copy.setDataTask(DataTask.cleanUp(DataTask.Kind.Release));
            draft.addCause(
                    DecisionCause.CopyReported,
                    copy.component + " stops in " + copy.cluster + ", because its data there was given up");
        }
    }

    /** Whether the component may come back to a copy, whose agent keeps the Services and entries only while the copy has its task. */
    private static boolean awaitsEndOfMove(DecisionDraft draft, CopyDraft copy) {
        Transfer move = draft.data.status(copy.component).transfer();
        return move != null && !copy.state().runs() && copy.cluster.equals(move.origin());
    }

    private static void recordCleanUp(DecisionDraft draft, CopyDraft copy, TaskResult result) {
        DataTask task = Objects.requireNonNull(copy.dataTask());
        if (task.kind().cleansUp()) {
            if (task.kind() == DataTask.Kind.Discard && draft.data.hasStatus(copy.component)) {
                recordDiscard(draft, copy, result);
            }
            copy.setDataTask(null);
            String done = task.kind() == DataTask.Kind.Release ? " are kept as an old copy" : " are deleted";
            draft.addCause(
                    DecisionCause.CopyReported,
                    "the PVCs of " + copy.component + " in " + copy.cluster
                            + (result.failure() == null ? done : " stay: " + result.failure()));
        } else if (result.failure() == null && !task.expired().isEmpty() && draft.data.hasStatus(copy.component)) {
            draft.data.updateStatus(
                    copy.component,
                    status -> status.without(
                            left -> left.transfer() != null && task.expired().contains(left.transfer())));
            draft.addCause(
                    DecisionCause.CopyReported,
                    "the old snapshots of " + copy.component
                            + (result.claimLost()
                                    ? " are kept indefinitely, because one of its PVCs was replaced"
                                    : " are deleted"));
        }
    }

    /** Forgets claims that are deleted, or that the agent does not take for a copy. Any other failure may pass, so it is retried. */
    private static void recordDiscard(DecisionDraft draft, CopyDraft copy, TaskResult result) {
        Predicate<Leftover> here = left -> copy.cluster.equals(left.cluster());
        int failures = draft.data.status(copy.component).leftovers().stream()
                .filter(here)
                .mapToInt(Leftover::failures)
                .max()
                .orElse(0);
        Instant retryAt = draft.input
                .wallClock()
                .plusNanos(draft.input.limits().blip() << (2 * Math.min(failures, MAX_BACKOFF_STEPS)));
        boolean isCopy = DataMoves.report(draft, copy.component, copy.cluster)
                .filter(report -> report.state() != DataState.Current && report.state() != DataState.Saved)
                .isPresent();
        List<Leftover> again = result.failure() != null && isCopy
                ? List.of(new Leftover(copy.cluster, null, retryAt, failures + 1))
                : List.of();
        draft.data.updateStatus(copy.component, status -> status.without(here).leaving(again));
    }

    private static void discardIfDue(DecisionDraft draft, String name, Leftover left) {
        String cluster = left.cluster();
        if (cluster == null) {
            return;
        }
        if (draft.input.facts().forgotten(cluster)) {
            draft.data.updateStatus(name, status -> status.without(left::equals));
        } else if (draft.data.status(name).transfer() == null
                && DataMoves.mayDeleteOldData(draft, name)
                && draft.copy(name, cluster) == null
                && draft.triggers.hasPassed(left.until())) {
            draft.assignDataTask(
                    name, cluster, DataTask.cleanUp(DataTask.Kind.Discard), "its old PVCs here are deleted");
            draft.addCause(
                    DecisionCause.Deadline,
                    "the old PVCs of " + name + " in " + cluster + " have been kept for long enough");
        }
    }
}
