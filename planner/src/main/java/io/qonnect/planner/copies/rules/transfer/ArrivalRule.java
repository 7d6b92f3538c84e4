package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.data.CompletedTransfer;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.qos.explain.PlacementExplainer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Ends a committed move when the component serves in its new home. If the component cannot start there, the data goes back to
 * the source, even to one that is drained or ruled out. That is a move without rounds, so it also keeps whatever the pods have written.
 */
public final class ArrivalRule {
    private final DecisionDraft draft;
    private final String name;
    private final Transfer move;

    private ArrivalRule(DecisionDraft draft, String name, Transfer move) {
        this.draft = draft;
        this.name = name;
        this.move = move;
    }

    public static void apply(DecisionDraft draft) {
        draft.data.statuses().forEach((name, status) -> {
            Transfer move = status.transfer();
            if (move != null && move.hasCommitted()) {
                new ArrivalRule(draft, name, move).follow();
            }
        });
    }

    private void follow() {
        CopyDraft started = draft.copy(name, move.destination());
        Copy before = started == null ? null : started.before;
        if (started == null || before == null || !started.is(CopyState.Preparing)) {
            end(started != null && started.is(CopyState.Serving));
            return;
        }
        Optional<Failure> failure =
                draft.input.startFailure(before).or(() -> draft.failures.in(name, move.destination()));
        Optional<Failure> reasonToGoBack =
                canGoBack(started) ? failure.or(() -> lastingFault(before)) : Optional.empty();
        if (reasonToGoBack.isPresent()) {
            goBack(reasonToGoBack.get());
        } else if (failure.isPresent()) {
            end(false);
        }
    }

    /** Whether the source is there, and may get the newest version, which has been tried in the destination. */
    private boolean canGoBack(CopyDraft started) {
        return !move.goesBack()
                && !draft.input.newGeneration()
                && !draft.isOutdated(started)
                && DataMoves.settings(draft, name).isPresent()
                && draft.input.secrets().allows(draft.slots.spec(started.slot()), move.source())
                && !draft.input.facts().forgotten(move.source())
                && draft.input.facts().state(move.source()).receivesHeartbeats();
    }

    /** Returns a fault for which the start deadline is not awaited, since the component is down meanwhile. */
    private Optional<Failure> lastingFault(Copy copy) {
        return Optional.ofNullable(draft.input.seen(copy))
                .filter(seen -> seen.condition() != CopyCondition.Available
                        && seen.history().pausedSince() == null)
                .filter(seen ->
                        ComponentReport.isFault(seen.reason()) || EventReasons.UNSCHEDULABLE.equals(seen.reason()))
                .filter(seen -> draft.triggers.hasPassed(
                        seen.history().since() + draft.input.limits().blip()))
                .map(seen -> Failure.own("its pods do not start in " + copy.cluster() + ": "
                        + (seen.text() == null ? seen.reason() : seen.text())));
    }

    private void goBack(Failure failure) {
        String cause = "it has not started in " + move.destination();
        Instant now = draft.input.wallClock();
        Transfer back = move.withSource(move.destination())
                .withDestination(move.source())
                .withStep(Transfer.Step.Save)
                .withRound(0)
                .withCause(failure.message())
                .withForGain(false)
                .withTotal(0)
                .withWhy(List.of(PlacementExplainer.head(name, move.source()) + "it goes back because " + cause + "."))
                .withStoppedAt(now)
                .withStopSeconds(null);
        draft.failures.add(name, move.destination(), failure);
        new TransferEnder(draft, name, move).countFailure(failure.message());
        draft.data.updateStatus(name, status -> status.withTransfer(back));
        String store = DataMoves.settings(draft, name).orElseThrow().store();
        draft.assignDataTask(
                name,
                back.source(),
                DataTask.builder(DataTask.Kind.Save, draft.data.status(name).stay())
                        .store(store)
                        .transfer(back.id())
                        .round(back.round())
                        .build(),
                "it stops, so that its data can go back to " + back.destination());
        draft.addCause(DecisionCause.Deadline, name + " goes back to " + back.destination() + ", because " + cause);
    }

    /** Forgets the move. Only a move that has ended well predicts the next one. */
    private void end(boolean serves) {
        draft.data.updateStatus(name, status -> status.withTransfer(null));
        if (serves && !move.goesBack()) {
            CompletedTransfer figures = new CompletedTransfer(
                    move.source(),
                    move.destination(),
                    Objects.requireNonNullElse(move.bytes(), 0L),
                    DataMoves.secondsSince(draft, move.startedAt()),
                    DataMoves.secondsSince(draft, Objects.requireNonNull(move.stoppedAt())),
                    move.copySeconds(),
                    move.predictedPauseSeconds());
            draft.data.updateStatus(name, status -> status.withLastMove(figures).withStopSeconds(0));
        }
        if (!move.goesBack()) {
            draft.data.updateStatus(
                    name, status -> status.withFailures(List.of()).withRetryAt(null));
        }
        draft.addCause(DecisionCause.CopyReported, "the move of " + name + " with its data has ended");
    }
}
