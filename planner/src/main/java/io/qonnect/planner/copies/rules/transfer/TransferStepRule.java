package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataCronJobs;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.LeaveReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes each move with data to its next step when the present one has ended, or gives the move up. The home and the
 * choice stay at the source until the destination has verified the data, so a move that ends earlier needs no undoing.
 */
public final class TransferStepRule {
    /** The first round uploads everything. Only the second shows how long the copy of a few changes takes. */
    private static final int MIN_ROUNDS = 2;

    private static final int MAX_ROUNDS = 3;

    private final DecisionDraft draft;
    private final String name;
    private final DataStatus status;
    private final Transfer move;
    private final DataSpec settings;
    private final TransferEnder ender;

    private TransferStepRule(DecisionDraft draft, String name, Transfer move, DataSpec settings) {
        this.draft = draft;
        this.name = name;
        this.status = draft.data.status(name);
        this.move = move;
        this.settings = settings;
        this.ender = new TransferEnder(draft, name, move);
    }

    public static void apply(DecisionDraft draft) {
        draft.data.statuses().forEach((name, status) -> {
            Transfer move = status.openTransfer().orElse(null);
            Optional<DataSpec> settings = DataMoves.settings(draft, name);
            if (move == null
                    || (draft.input.usableSheet() == null && !draft.input.wish().deleted())) {
                return;
            }
            if (settings.isEmpty() || draft.input.newGeneration()) {
                new TransferEnder(draft, name, move).withdraw("the application has changed");
            } else {
                new TransferStepRule(draft, name, recordStop(draft, name, move), settings.get()).advance();
            }
        });
    }

    /** Records how long the pods took to stop, as soon as the source reports them gone. */
    private static Transfer recordStop(DecisionDraft draft, String name, Transfer move) {
        Instant stoppedAt = move.stoppedAt();
        if (stoppedAt == null || move.stopSeconds() != null || !sourceReports(draft, name, move, CopyCondition.Gone)) {
            return move;
        }
        Transfer stopped = move.withStopSeconds(DataMoves.secondsSince(draft, stoppedAt));
        draft.data.updateStatus(name, status -> status.withTransfer(stopped));
        draft.addCause(DecisionCause.CopyReported, name + " has stopped in " + move.source());
        return stopped;
    }

    private static boolean sourceReports(DecisionDraft draft, String name, Transfer move, CopyCondition condition) {
        return DataMoves.confirmed(draft, draft.copy(name, move.source()))
                .filter(seen -> seen.condition() == condition)
                .isPresent();
    }

    private void advance() {
        Optional<TaskResult> result = DataMoves.result(draft, draft.copy(name, move.activeCluster()))
                .filter(ended -> move.stopsComponent() || areBothHeard())
                .filter(ended -> ended.failure() != null
                        || DataCronJobs.awaitedRun(draft, name).isEmpty());
        Optional<String> failure = obstacle().or(() -> result.map(TaskResult::failure));
        Optional<String> withdrawal = move.stopsComponent() ? Optional.empty() : reasonToWithdraw();
        Optional<String> lostClaim = result.flatMap(this::lostClaim);
        if (lostClaim.isPresent()) {
            enderOfFailure().failForLostClaim(lostClaim.get(), settings);
        } else if (failure.isPresent()) {
            enderOfFailure().fail(failure.get());
        } else if (withdrawal.isPresent()) {
            ender.withdraw(withdrawal.get());
        } else if (result.isPresent() && move.step() == Transfer.Step.Restore) {
            ender.commit(result.get(), settings);
        } else if (isOverdue()) {
            ender.failAtMaxPause(
                    settings.maxPauseSeconds(), sourceReports(draft, name, move, CopyCondition.Progressing));
        } else if (result.isPresent() && move.step() == Transfer.Step.Prefill) {
            endRound(result.get());
        } else if (!isReleasing(move.destination())) {
            result.ifPresent(this::restore);
        }
        draft.data.status(name).openTransfer().ifPresent(this::holdSlot);
    }

    /** Returns which claim the source has lost. An agent of release 0.1.0 does not say so, but leaves the claim out of its backup. */
    private Optional<String> lostClaim(TaskResult result) {
        TaskResult earlier = move.backup();
        if (result.failure() != null || earlier == null || !move.activeCluster().equals(move.source())) {
            return Optional.ofNullable(result.failure()).filter(failure -> result.claimLost());
        }
        Map<String, String> covered = Snapshot.checksums(result.snapshots());
        return Snapshot.checksums(earlier.snapshots()).keySet().stream()
                .filter(claim -> !covered.containsKey(claim))
                .findFirst()
                .map(claim -> "the PVC " + claim + " is missing from the newest backup");
    }

    /** Returns the ender for a failure. A source that refuses to stop its pods causes no pause. */
    private TransferEnder enderOfFailure() {
        return DataMoves.refusesToStop(draft, draft.copy(name, move.source()))
                ? new TransferEnder(draft, name, move.withStep(Transfer.Step.Prefill))
                : ender;
    }

    /** Whether a cluster has yet to mark its claims as a copy. Until then, data that goes back must not overwrite them. */
    private boolean isReleasing(String cluster) {
        CopyDraft copy = draft.copy(name, cluster);
        DataTask task = copy == null ? null : copy.dataTask();
        return task != null
                && task.kind() == DataTask.Kind.Release
                && DataMoves.result(draft, copy).isEmpty();
    }

    /** Whether the pause is over. Giving the move up would not end the pause while the source is lost. */
    private boolean isOverdue() {
        Instant stoppedAt = move.stoppedAt();
        return stoppedAt != null
                && !isLost(move.source())
                && draft.triggers.hasPassed(stoppedAt.plusSeconds(settings.maxPauseSeconds()));
    }

    /** Returns why the move cannot go on. Once the data is saved, the move does not need its source any more. */
    private Optional<String> obstacle() {
        ComponentSpec component = draft.slots.spec(Slot.first(name));
        CopyDraft source = draft.copy(name, move.source());
        return obstacleIn(move.destination())
                .or(() -> move.step() == Transfer.Step.Restore ? Optional.empty() : obstacleIn(move.source()))
                .or(this::refusalOfTask)
                .or(() -> draft.input
                        .facts()
                        .leaving(move.destination())
                        .filter(drain -> !move.goesBack())
                        .map(LeaveReason::text))
                .or(() -> draft.input
                        .secrets()
                        .refusal(component, move.destination())
                        .map(ExclusionReason::text))
                .or(() -> Optional.of("it no longer runs in " + move.source())
                        .filter(gone -> !move.stopsComponent()
                                && (source == null || !source.state().runs())))
                .or(() -> Optional.of("a lead of a newer release has begun the move")
                        .filter(newer -> move.step() == Transfer.Step.UNKNOWN));
    }

    /** Returns why the destination cannot begin its task, as in a namespace that is closed to applications. */
    private Optional<String> refusalOfTask() {
        CopyDraft destination = draft.copy(name, move.destination());
        Copy before = destination == null ? null : destination.before;
        if (before == null || (DataMoves.confirmedReport(draft, destination).isPresent() && !isBlocked(before))) {
            return Optional.empty();
        }
        ObservedCopy seen = draft.input.seen(before);
        boolean refused = isBlocked(before)
                || draft.triggers.hasPassed(draft.input.clocks().since(before)
                        + draft.input.limits().progressDeadline());
        return refused
                ? Optional.of(move.destination() + " has not begun to fetch the data"
                        + (seen == null || seen.text() == null ? "" : ": " + seen.text()))
                : Optional.empty();
    }

    private boolean isBlocked(Copy copy) {
        ObservedCopy seen = draft.input.seen(copy);
        return seen != null && (seen.condition() == CopyCondition.Blocked || seen.condition() == CopyCondition.Failed);
    }

    /** Whether the move waits for a lost cluster. That costs nothing while the component runs, and saves what was copied. */
    private boolean mayAwaitReturn(String cluster) {
        PlanningContext facts = draft.input.facts();
        return !move.stopsComponent()
                && !facts.forgotten(cluster)
                && !facts.revoked(cluster)
                && !draft.triggers.hasPassed(
                        facts.stateSince(cluster) + draft.input.limits().progressDeadline());
    }

    /** Whether both clusters send heartbeats. Otherwise a move that has not stopped its component takes no further step. */
    private boolean areBothHeard() {
        return Stream.of(move.source(), move.destination())
                .allMatch(cluster -> draft.input.facts().state(cluster).receivesHeartbeats());
    }

    private boolean isLost(String cluster) {
        return draft.input.facts().forgotten(cluster) || draft.input.lostFor(cluster, 0);
    }

    private Optional<String> obstacleIn(String cluster) {
        PlanningContext facts = draft.input.facts();
        if (isLost(cluster) && !mayAwaitReturn(cluster)) {
            return Optional.of(cluster + " is lost");
        }
        return facts.servedApi(cluster) == null || draft.input.movesData(cluster)
                ? Optional.empty()
                : Optional.of("the agent of " + cluster + " cannot move data any more");
    }

    private Optional<String> reasonToWithdraw() {
        boolean chosenFreely = move.forGain()
                || move.destination().equals(draft.slots.spec(Slot.first(name)).movedTo());
        return Optional.ofNullable(draft.copy(name, move.source()))
                .flatMap(source -> MoveHold.regardlessOfData(draft, source))
                .map(MoveHold::cause)
                .or(() -> DataMoves.exclusion(draft, name, move.destination()).map(LeaveReason::text))
                .or(() -> Optional.of("it may stay in " + move.source())
                        .filter(stays -> !chosenFreely
                                && DataMoves.reasonToLeave(draft, name, move.source())
                                        .isEmpty()));
    }

    /** Lets the destination restore the backup that the source has just made. */
    private void restore(TaskResult backup) {
        boolean last = move.step() == Transfer.Step.Save;
        DataTask task = task(
                        last ? DataTask.Kind.Restore : DataTask.Kind.Prefill,
                        status.stay() + 1,
                        move.round(),
                        backup.snapshots())
                .withNeeds(backup.needs());
        draft.assignDataTask(name, move.destination(), task, "its data is being copied here from " + move.source());
        recordSecrets();
        enter(move.withStep(last ? Transfer.Step.Restore : Transfer.Step.Prefill)
                .withBackup(backup)
                .withBytes(Snapshot.totalBytes(backup.snapshots()) + backup.unseededBytes()));
    }

    /** Records the Secrets that the destination's task carries, so that they are named if that cluster is revoked. */
    private void recordSecrets() {
        ComponentSpec component = draft.slots.spec(Slot.first(name));
        List<String> secrets = DataObjects.of(draft.input.spec(), component).stream()
                .filter(object -> DataObjects.secretOf(object).isPresent())
                .map(ObjectIds::of)
                .toList();
        CopyObjects known = draft.objects.of(name, move.destination());
        draft.objects.put(known.with(
                Stream.concat(known.listed().stream(), secrets.stream())
                        .distinct()
                        .toList(),
                known.held(),
                List.of()));
    }

    private void endRound(TaskResult restore) {
        TaskResult backup = Objects.requireNonNull(move.backup());
        long pause = status.estimator().pauseAfterRound(backup, restore);
        CopyDraft source = Objects.requireNonNull(draft.copy(name, move.source()));
        if ((move.round() >= MIN_ROUNDS || DataMoves.isDown(draft, source)) && pause <= settings.maxPauseSeconds()) {
            draft.assignDataTask(
                    name,
                    move.source(),
                    task(DataTask.Kind.Save, status.stay(), move.round(), List.of()),
                    "it stops, so that its data can move to " + move.destination());
            enter(move.withStep(Transfer.Step.Save)
                    .withStoppedAt(draft.input.wallClock())
                    .withPredictedPauseSeconds(pause));
        } else if (move.round() < MAX_ROUNDS) {
            source.setDataTask(task(DataTask.Kind.Seed, status.stay(), move.round() + 1, List.of()));
            enter(move.withStep(Transfer.Step.Seed)
                    .withRound(move.round() + 1)
                    .withPredictedPauseSeconds(move.round() < MIN_ROUNDS ? move.predictedPauseSeconds() : pause));
        } else {
            ender.fail("after " + MAX_ROUNDS + " rounds of copying, the pause would take " + pause
                    + " s, and maxPause is " + settings.maxPauseSeconds() + " s");
        }
    }

    private DataTask task(DataTask.Kind kind, long stay, int round, List<Snapshot> snapshots) {
        return DataTask.builder(kind, stay)
                .store(settings.store())
                .transfer(move.id())
                .round(round)
                .snapshots(snapshots)
                .build();
    }

    private void enter(Transfer next) {
        draft.data.updateStatus(name, now -> now.withTransfer(next));
        draft.addCause(DecisionCause.CopyReported, name + " moves with its data: " + next.describeStep());
    }

    /** Keeps the other rules from choosing a cluster for the component while the move is open. */
    private void holdSlot(Transfer open) {
        Slot slot = Slot.first(name);
        // the destination has no copy during the first backup, so nothing else would notice its loss or its drain
        draft.triggers.awaitClusters(List.of(open.destination()));
        draft.settle(slot);
        draft.clearPending(slot);
        if (open.stopsComponent()) {
            draft.markPending(
                    slot,
                    PendingReason.DATA_MOVING,
                    name + " is stopped for about " + open.predictedPauseSeconds() + " s while its data moves from "
                            + open.source() + " to " + open.destination());
        }
    }
}
