package io.qonnect.planner.copies.draft;

import static io.qonnect.kb.decision.CopyState.Draining;
import static io.qonnect.kb.decision.CopyState.Preparing;
import static io.qonnect.kb.decision.CopyState.Retired;
import static io.qonnect.kb.decision.CopyState.Serving;
import static io.qonnect.kb.decision.CopyState.Stranded;
import static io.qonnect.kb.decision.CopyState.UNKNOWN;

import io.qonnect.kb.decision.CopyState;
import java.util.Map;
import java.util.Set;

/** The table of the states that can follow each state of a copy. A copy may always remain in its state. */
final class CopyTransitions {
    private static final Map<CopyState, Set<CopyState>> NEXT = Map.of(
            Preparing, Set.of(Serving, Stranded, Retired),
            Serving, Set.of(Preparing, Draining, Stranded, Retired),
            Stranded, Set.of(Preparing, Serving, Draining, Retired),
            Draining, Set.of(Preparing, Serving, Retired),
            Retired, Set.of(Preparing),
            UNKNOWN, Set.of(Retired));

    private CopyTransitions() {}

    static boolean allows(CopyState from, CopyState to) {
        return from == to || NEXT.getOrDefault(from, Set.of()).contains(to);
    }
}
