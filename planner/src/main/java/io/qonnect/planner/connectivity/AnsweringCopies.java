package io.qonnect.planner.connectivity;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import java.util.Comparator;
import java.util.List;

/** Ranks the copies that have the same pods by their claim to the calls. */
final class AnsweringCopies {
    private AnsweringCopies() {}

    /**
     * Returns the copies that may answer, the wanted one first: the Serving copy in the chosen cluster, another Serving
     * one, a Draining one. A Preparing copy answers only while none serves. A Stranded one comes last: its agent is
     * silent, but its pods may be well. A component with claims has only its first copy, because any other has different
     * data.
     */
    static List<Copy> of(Decision decision, List<Copy> copies) {
        boolean served = copies.stream().anyMatch(copy -> copy.state() == CopyState.Serving);
        List<CopyState> order =
                List.of(served ? CopyState.Serving : CopyState.Preparing, CopyState.Draining, CopyState.Stranded);
        List<Copy> ranked = copies.stream()
                .filter(copy -> order.contains(copy.state()))
                .sorted(Comparator.comparing((Copy copy) -> order.indexOf(copy.state()))
                        .thenComparing(copy -> !isChosen(decision, copy)))
                .toList();
        return ranked.stream().anyMatch(Copy::claims) ? ranked.subList(0, 1) : ranked;
    }

    /**
     * Returns the copies for a caller that has a way to none of the ranked ones. Components that move together into
     * another network could not start otherwise.
     */
    static List<Copy> lastResort(List<Copy> copies) {
        return copies.stream()
                .filter(copy -> copy.state() == CopyState.Preparing && !copy.claims())
                .toList();
    }

    private static boolean isChosen(Decision decision, Copy copy) {
        return decision.choices().stream()
                .anyMatch(choice -> choice.component().equals(copy.component())
                        && choice.cluster().equals(copy.cluster()));
    }
}
