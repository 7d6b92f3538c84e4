package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;

/** Checks that no planned move starts while the application is paused, or while a field is changed that the move would reset. A failover waits for neither. */
final class HeldMoveRules {

    private HeldMoveRules() {}

    static void effective(Decision before, Decision after, LeadKnowledge knowledge) {
        for (PlannedMove move : PlannedMove.startedBy(before, after, knowledge)) {
            // A component that a new version gives data has no choice but to go where that data is.
            if (move.from().state() == CopyState.Serving
                    && !move.to().cluster().equals(after.homes().get(move.to().component()))) {
                InvariantViolation.unless(
                        after.pause() == null, Invariant.Held, "%s, which is paused", move.text(after));
                InvariantViolation.unless(
                        !move.view()
                                // A copy that has failed has nothing in force.
                                .says(report -> report.condition() != CopyCondition.Failed
                                        && report.notes().stream()
                                                .anyMatch(note -> note.kind() == ObjectNote.Kind.FieldChanged)),
                        move.view().blame(Invariant.Held),
                        "%s, which resets a changed field",
                        move.text(after));
            }
        }
    }

    /** Checks that no component waits in a lost cluster for a pause or a changed field. An exclusive one waits for its fence instead. */
    static void checkFailovers(Decision after) {
        for (Copy copy : after.copies()) {
            PendingComponent pending = after.pending(copy.slot());
            InvariantViolation.unless(
                    pending == null
                            || copy.state() != CopyState.Stranded
                            || !CopyTransitionChecker.isChosen(after, copy)
                            || !(pending.has(PendingReason.PAUSED) || pending.has(PendingReason.IN_FORCE)),
                    Invariant.Held,
                    "%s holds %s back in %s, which is lost",
                    after.stamp().text(),
                    copy.component(),
                    copy.cluster());
        }
    }
}
