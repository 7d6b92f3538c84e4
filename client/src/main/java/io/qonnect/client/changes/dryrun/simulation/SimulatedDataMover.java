package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.data.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers the data tasks of a dry run. Each task succeeds at once, so a move fails only for what the lead knows
 * beforehand.
 */
final class SimulatedDataMover {
    private SimulatedDataMover() {}

    /**
     * Returns what a cluster reports of a component's data after a task.
     *
     * @param last what it reported before; null = it has no data
     */
    static @Nullable DataReport after(@Nullable DataTask task, @Nullable DataReport last) {
        if (task == null) {
            return last;
        }
        DataReport before = last == null ? new DataReport(DataState.None, 0, null, null, null, null) : last;
        TaskResult done = TaskResult.done(task, 0);
        return switch (task.kind()) {
            case Keep ->
                new DataReport(
                        DataState.Current,
                        stay(task, before),
                        before.bytes(),
                        task.expired().isEmpty() ? null : done,
                        null,
                        null);
            case Seed -> backup(DataState.Current, task, before);
            case Save -> backup(DataState.Saved, task, before);
            case Prefill -> new DataReport(DataState.Restoring, task.stay(), null, done, null, null);
            case Restore ->
                new DataReport(
                        DataState.Restored, task.stay(), Snapshot.totalBytes(task.snapshots()), done, null, null);
            case Release -> new DataReport(DataState.Released, before.stay(), before.bytes(), done, null, null);
            case Discard -> new DataReport(DataState.None, 0, null, done, null, null);
            case UNKNOWN -> last;
        };
    }

    /** Whether an agent that has taken a command has yet to finish its task. */
    static boolean isAtWork(@Nullable DataTask task, @Nullable DataReport last) {
        return task != null
                && (task.kind().copies() || task.kind().cleansUp())
                && (last == null || last.resultOf(task).isEmpty());
    }

    private static long stay(DataTask task, DataReport before) {
        return task.stay() > 0 ? task.stay() : before.stay() + (before.state().isComplete() ? 0 : 1);
    }

    private static DataReport backup(DataState state, DataTask task, DataReport before) {
        Snapshot snapshot = new Snapshot("dry-run", Map.of(), Objects.requireNonNullElse(before.bytes(), 0L));
        return new DataReport(
                state,
                task.stay(),
                before.bytes(),
                new TaskResult(task.id(), null, List.of(snapshot), 0, 0, null, false),
                null,
                null);
    }
}
