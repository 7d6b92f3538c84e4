package io.qonnect.planner.copies.rules.choice;

import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.selection.SelectionResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a component leaves, against which its move is explained.
 *
 * @param necessity a clause that says why the component could not stay; null = it could have stayed
 */
record Departure(String cluster, @Nullable String necessity) {
    /** Returns the departure that a choice means; empty = none. Call this before the choice is recorded. */
    static Optional<Departure> of(DecisionDraft draft, ComponentToPlace open, SelectionResult pick) {
        String component = open.component().name();
        CopyDraft present = open.present();
        String target = draft.target(open.slot());
        String left = target == null && present != null ? present.cluster : target;
        if (left == null || left.equals(pick.cluster())) {
            return Optional.empty();
        }
        if (present == null || !present.cluster.equals(left)) {
            return Optional.of(
                    new Departure(left, "it moves because " + CurrentCopyFinder.whyGone(draft, component, left)));
        }
        if (pick.kind() == SelectionResult.Kind.Offer) {
            return Optional.of(new Departure(left, null));
        }
        String necessity = draft.input
                .facts()
                .leaving(left)
                .map(drain -> "it moves because " + drain.text())
                .orElseGet(() -> "it cannot stay in " + left + ": " + pick.text());
        return Optional.of(new Departure(left, necessity));
    }
}
