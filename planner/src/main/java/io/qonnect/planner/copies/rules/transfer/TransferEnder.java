package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.facts.PodGracePeriodCalculator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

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
                                .withWhy(List.of())
                                .withCopySeconds(copySeconds))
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

    /** Gives the move up, and sets the time of the next attempt. */
    void fail(String why) {
        countFailure(why);
        withdraw(why);
    }

    /** Gives up a move whose source has lost a claim. Copies may be all that is left, so claims stay for {@code keepOld}, and snapshots for good. */
    void failForLostClaim(String why, DataSpec settings) {
        fail(why + ". Earlier copies and snapshots are kept");
        List<Leftover> claims = draft.data.status(name).leftovers().stream()
                .flatMap(left -> Stream.ofNullable(left.cluster()))
                .map(cluster -> Leftover.claims(cluster, now.plusSeconds(settings.keepOldSeconds())))
                .toList();
        draft.data.updateStatus(name, status -> status.withLeftovers(claims));
    }

    /** Gives up a move whose pause is over. The time that the pods took to stop goes into all further predictions. */
    void failAtMaxPause(long maxPause, boolean podsAreStopping) {
        long grace = PodGracePeriodCalculator.seconds(draft.slots.spec(slot));
        // whatever exceeds the grace period was a fault of the cluster, and says nothing about the pods
        long stopSeconds =
                Math.min(grace, Objects.requireNonNullElse(move.stopSeconds(), podsAreStopping ? maxPause : 0));
        fail("the pause has reached its maxPause of " + maxPause + " s" + describeSlowStep(podsAreStopping, grace));
        draft.data.updateStatus(name, status -> status.withStopSeconds(stopSeconds));
        if (draft.data.status(name).estimator().pauseSeconds(0) > maxPause) {
            draft.data.updateStatus(name, status -> status.withRetryAt(null));
        }
    }

    private String describeSlowStep(boolean podsAreStopping, long grace) {
        if (move.stopSeconds() != null) {
            return ": its pods took " + move.stopSeconds() + " s to stop, and " + move.activeCluster() + " had not "
                    + (move.step() == Transfer.Step.Save ? "saved" : "restored") + " the last changes";
        }
        return podsAreStopping
                ? ", and its pods had not stopped. Their terminationGracePeriodSeconds is " + grace
                        + ": raise maxPause, or let them stop sooner"
                : ", and " + move.activeCluster() + " had not reported on its step";
    }

    /** Records a failure in the move's present step, and sets the time of the next attempt. */
    void countFailure(String why) {
        List<FailedTransfer> failures = new ArrayList<>(draft.data.status(name).failures());
        failures.add(new FailedTransfer(move.destination(), move.step(), Phrases.clause(why), now));
        List<FailedTransfer> newest = failures.subList(Math.max(0, failures.size() - MAX_FAILURES), failures.size());
        draft.data.updateStatus(name, status -> status.withFailures(newest));
        draft.data.updateStatus(
                name,
                status -> status.withRetryAt(
                        status.failedPauses() >= DataStatus.MAX_FAILED_PAUSES
                                ? null
                                : DataMoves.nextAttempt(draft, status)));
    }

    /**
     * Gives the move up without counting a failure. {@code HomeStartRule} then starts a stopped component again, and the copies are deleted once the component serves. If the
     * source is gone for good, the component starts afresh, and the copies stay because they are all that is left.
     */
    void withdraw(String why) {
        boolean sourceIsGone = draft.input.facts().forgotten(move.source());
        CopyDraft source = draft.copy(name, move.source());
        if (source != null && source.is(CopyState.Retired)) {
            source.setDataTask(null);
        }
        CopyDraft destination = draft.copy(name, move.destination());
        DataTask task = destination == null ? null : destination.dataTask();
        if (destination != null && task != null && task.kind().fillsClaims()) {
            // a component that has lost its field data keeps no list of leftovers, and only a source that runs proves
            // that it has the data
            boolean discardsNow = !sourceIsGone
                    && !move.stopsComponent()
                    && DataMoves.settings(draft, name).isEmpty();
            destination.transitionTo(CopyState.Retired, "the move of its data to this cluster was given up");
            destination.setDataTask(discardsNow ? DataTask.cleanUp(DataTask.Kind.Discard) : null);
            draft.data.updateStatus(name, status -> status.leaving(List.of(Leftover.claims(move.destination(), now))));
        }
        draft.clearPending(slot);
        draft.data.updateStatus(
                name,
                earlier -> sourceIsGone
                        ? DataStatus.NONE.withFresh(true)
                        : earlier.withTransfer(null).leaving(List.of(Leftover.snapshots(move.id(), now))));
        draft.addCause(DecisionCause.Deadline, why);
    }
}
