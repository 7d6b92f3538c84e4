package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.CompletedTransfer;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Ends a move with data: in the destination by a commit, or in the source by giving the move up. */
final class TransferEnder {
    /** Number of failures that a decision lists. The wait before the next attempt doubles with each of them. */
    private static final int MAX_FAILURES = 8;

    private final DecisionDraft draft;
    private final String name;
    private final Slot slot;
    private final Transfer move;
    private final Instant now;

    TransferEnder(DecisionDraft draft, String name, Transfer move) {
        this.draft = draft;
        this.name = name;
        this.slot = Slot.first(name);
        this.move = move;
        this.now = draft.input.wallClock();
    }

    /** Makes the destination the home in one decision. The source has had no permit since it was stopped. */
    void commit(TaskResult restore, DataSpec settings) {
        String home = move.destination();
        Instant until = now.plusSeconds(settings.keepOldSeconds());
        long copySeconds = Objects.requireNonNull(move.backup()).seconds() + restore.seconds();
        draft.data.setHome(name, home);
        draft.data.updateStatus(
                name,
                status -> status.withStay(status.stay() + 1)
                        .withTransfer(move.withStep(Transfer.Step.Start)
                                .withBackup(null)
                                .withWhy(List.of())
                                .withCopySeconds(copySeconds))
                        .withFailures(List.of())
                        .withRetryAt(null)
                        .without(left -> home.equals(left.cluster()))
                        .leaving(List.of(Leftover.claims(move.source(), until), Leftover.snapshots(move.id(), until))));
        draft.chooseCluster(slot, home, move.total(), move.why());
        if (move.forGain()) {
            draft.acceptOffer(slot);
        }
        draft.clearPending(slot);
        draft.settle(slot);
        CopyDraft started = Objects.requireNonNull(draft.copy(name, home));
        started.restart("its data has arrived; not yet Available");
        draft.update(started);
        if (!draft.input.facts().forgotten(move.source())) {
            draft.assignDataTask(
                    name, move.source(), DataTask.cleanUp(DataTask.Kind.Release), "its data has moved to " + home);
        }
        draft.addCause(DecisionCause.CopyReported, "the data of " + name + " has arrived in " + home);
    }

    /** Forgets a committed move once the component serves or cannot start. Only a move that ended well predicts the next one. */
    void completeIfStarted() {
        CopyDraft started = draft.copy(name, move.destination());
        if (started != null && started.is(CopyState.Preparing) && !draft.isFailing(started)) {
            return;
        }
        draft.data.updateStatus(name, status -> status.withTransfer(null));
        if (started != null && started.is(CopyState.Serving)) {
            CompletedTransfer figures = new CompletedTransfer(
                    move.source(),
                    move.destination(),
                    Objects.requireNonNullElse(move.bytes(), 0L),
                    secondsSince(move.startedAt()),
                    secondsSince(Objects.requireNonNull(move.stoppedAt())),
                    move.copySeconds(),
                    move.predictedPauseSeconds());
            draft.data.updateStatus(name, status -> status.withLastMove(figures));
        }
        draft.addCause(DecisionCause.CopyReported, "the move of " + name + " with its data has ended");
    }

    private long secondsSince(Instant time) {
        return Math.max(0, Duration.between(time, now).plusMillis(500).toSeconds());
    }

    /** Gives the move up, and sets the time of the next attempt. */
    void fail(String why) {
        List<FailedTransfer> failures = new ArrayList<>(draft.data.status(name).failures());
        failures.add(new FailedTransfer(move.destination(), move.step(), why.replaceFirst("\\.$", ""), now));
        List<FailedTransfer> newest = failures.subList(Math.max(0, failures.size() - MAX_FAILURES), failures.size());
        Instant retryAt = now.plusNanos(draft.input.limits().blip() << (newest.size() - 1));
        draft.data.updateStatus(name, status -> status.withFailures(newest));
        draft.data.updateStatus(name, status -> status.withRetryAt(status.hasGivenUp() ? null : retryAt));
        withdraw(why);
    }

    /**
     * Gives the move up without counting a failure. {@code HomeStartRule} then starts a stopped component again. If the
     * source is gone for good, the component starts afresh, and the copies stay because they are all that is left.
     */
    void withdraw(String why) {
        DataStatus status = draft.data.status(name);
        boolean sourceIsGone = draft.input.facts().forgotten(move.source());
        CopyDraft source = draft.copy(name, move.source());
        if (source != null && source.is(CopyState.Retired)) {
            source.setDataTask(null);
        }
        CopyDraft destination = draft.copy(name, move.destination());
        if (destination != null && destination.dataTask() != null) {
            // the claims of an earlier stay may be untouched, so they keep their time
            boolean keptAnyway = status.leftovers().stream()
                    .anyMatch(left -> move.destination().equals(left.cluster()));
            destination.transitionTo(CopyState.Retired, "the move of its data to this cluster was given up");
            destination.setDataTask(keptAnyway || sourceIsGone ? null : DataTask.cleanUp(DataTask.Kind.Discard));
        }
        draft.clearPending(slot);
        draft.data.updateStatus(
                name,
                earlier -> sourceIsGone
                        ? DataStatus.NONE.withFresh(true)
                        : earlier.withTransfer(null).leaving(List.of(Leftover.snapshots(move.id(), now))));
        draft.addCause(
                DecisionCause.Deadline,
                "the move of " + name + " to " + move.destination() + " is given up"
                        + (sourceIsGone ? "" : ", and its data stays in " + move.source()) + ": " + why);
    }
}
