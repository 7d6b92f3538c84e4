package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.testbed.history.CopyTransitionChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The start of a move that nothing forces: a decision starts a new copy, although the chosen copy still runs, its
 * cluster is heard, and it has not failed.
 *
 * @param from the copy that is to be replaced, as the previous decision has it
 * @param to the new copy
 * @param view what the lead knew of {@code from}
 */
record PlannedMove(Copy from, Copy to, LeadKnowledge.CopyView view) {

    static List<PlannedMove> startedBy(Decision before, Decision after, LeadKnowledge knowledge) {
        List<PlannedMove> moves = new ArrayList<>();
        for (Copy to : newCopies(before, after)) {
            List<Copy> chosen = before.copiesOf(to.component()).stream()
                    .filter(copy -> isInSlot(copy, after, to.slot()) && CopyTransitionChecker.isChosen(before, copy))
                    .toList();
            // Several chosen copies join one slot only when a wish asks for fewer clusters, which is no move.
            for (Copy from : chosen.size() == 1 ? chosen : List.<Copy>of()) {
                LeadKnowledge.CopyView view = knowledge.of(after, from);
                boolean runs = from.state() == CopyState.Serving || from.state() == CopyState.Preparing;
                if (runs && view.heard() && !hasFailed(from, after, view)) {
                    moves.add(new PlannedMove(from, to, view));
                }
            }
        }
        return moves;
    }

    /** Whether a copy of the previous decision is in a slot of {@code after}, which may have renumbered it. */
    static boolean isInSlot(Copy old, Decision after, Slot slot) {
        return Objects.requireNonNullElse(after.copy(old.component(), old.cluster()), old)
                .slot()
                .equals(slot);
    }

    /** Returns the copies that a decision starts in a cluster where the component did not run. */
    static List<Copy> newCopies(Decision before, Decision after) {
        return after.copies().stream()
                .filter(copy -> {
                    Copy old = before.copy(copy.component(), copy.cluster());
                    return copy.state().runs() && (old == null || !old.state().runs());
                })
                .toList();
    }

    /** Whether the lead gives a copy up. A serving copy that only blips has not failed, unless its move is rolled back. */
    private static boolean hasFailed(Copy copy, Decision after, LeadKnowledge.CopyView view) {
        Copy now = after.copy(copy.component(), copy.cluster());
        boolean staysHealthy = now != null && now.state() == CopyState.Serving && view.isAvailable(copy);
        return !staysHealthy
                && after.failures().getOrDefault(copy.component(), Map.of()).containsKey(copy.cluster());
    }

    /** Describes the move for the message of a violation. */
    String text(Decision after) {
        return "%s moves %s of %s from %s to %s"
                .formatted(after.stamp().text(), from.component(), after.application(), from.cluster(), to.cluster());
    }
}
