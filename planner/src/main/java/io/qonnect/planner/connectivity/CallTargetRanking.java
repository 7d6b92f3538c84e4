package io.qonnect.planner.connectivity;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import java.util.Comparator;
import java.util.List;

/** Ranks the copies of one slot that have a Service's pods, to decide which copy receives the calls. */
final class CallTargetRanking {
    private CallTargetRanking() {}

    /**
     * Returns the copies that may receive calls, best first: the Serving copy in the chosen cluster, another Serving
     * copy, a Draining copy. A Preparing copy receives calls only while no copy serves. A Stranded copy comes last: its
     * agent is silent, but its pods may be healthy. For a component with volume claims, only the first copy is
     * returned, because any other has different data.
     */
    static List<Copy> of(Decision decision, List<Copy> copies) {
        boolean served = copies.stream().anyMatch(copy -> copy.state() == CopyState.Serving);
        List<CopyState> order =
                List.of(served ? CopyState.Serving : CopyState.Preparing, CopyState.Draining, CopyState.Stranded);
        List<Copy> ranked = copies.stream()
                .filter(copy -> order.contains(copy.state()))
                .sorted(Comparator.comparingInt((Copy copy) -> order.indexOf(copy.state()))
                        .thenComparing(copy -> !isChosen(decision, copy)))
                .toList();
        return ranked.stream().anyMatch(Copy::claims) ? ranked.subList(0, 1) : ranked;
    }

    /**
     * Returns the Preparing copies without volume claims, as a fallback for a caller that can reach no other copy. For
     * example, a frontend and its backend move together into another network. The new frontend cannot reach the old
     * backend, so the frontend can start only by calling the new backend.
     */
    static List<Copy> lastResort(List<Copy> copies) {
        return copies.stream()
                .filter(copy -> copy.state() == CopyState.Preparing && !copy.claims())
                .toList();
    }

    private static boolean isChosen(Decision decision, Copy copy) {
        return decision.choices().stream()
                .anyMatch(choice ->
                        choice.slot().equals(copy.slot()) && choice.cluster().equals(copy.cluster()));
    }
}
