package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.HashMap;
import java.util.Map;

/**
 * Says when a Draining copy has had its grace period, and its successor has been Available for as long. A component
 * drains longer than its callers: if a frontend and its backend move together, the old frontend needs the old backend
 * for its last requests.
 */
public final class DrainGrace {
    /**
     * Maximum number of callers in a call chain that extend a component's grace period. The limit also ends the count
     * if components call each other in a cycle.
     */
    private static final int MAX_LEVELS = 4;

    private final DecisionDraft draft;
    private final Map<String, Integer> levels;

    public DrainGrace(DecisionDraft draft) {
        this.draft = draft;
        this.levels = levels(draft);
    }

    public boolean isOver(CopyDraft copy) {
        Copy before = copy.before;
        boolean drains = before != null && before.state() == CopyState.Draining && copy.is(CopyState.Draining);
        if (before == null || !drains || !hasSuccessor(copy)) {
            return false;
        }
        return draft.triggers.hasPassed(draft.input.clocks().since(before) + grace(copy.component));
    }

    /**
     * Returns how long a component's old copy keeps running: the normal grace period, plus half of it for each level of
     * callers. If web calls api and api calls db, they get 1, 1.5 and 2 periods.
     */
    private long grace(String component) {
        long grace = draft.input.limits().drainGrace();
        return grace + grace / 2 * levels.getOrDefault(component, 0);
    }

    private boolean hasSuccessor(CopyDraft old) {
        long grace = draft.input.limits().drainGrace();
        return draft.copiesOf(old.slot()).stream()
                .anyMatch(c -> c.is(CopyState.Serving) && draft.hasBeenAvailableFor(c, grace));
    }

    /**
     * Returns each component's depth in the longest call chain that leads to it. If web calls api and api calls db, api
     * has 1, db has 2, and web is absent.
     */
    private static Map<String, Integer> levels(DecisionDraft draft) {
        Map<String, Integer> levels = new HashMap<>();
        boolean changed = true;
        for (int round = 0; changed && round < MAX_LEVELS; round++) {
            changed = false;
            for (ComponentSpec consumer : draft.input.spec().components()) {
                int next = Math.min(MAX_LEVELS, levels.getOrDefault(consumer.name(), 0) + 1);
                for (Dependency dependency : consumer.connectivity()) {
                    changed |= levels.merge(dependency.target(), next, Math::max) == next;
                }
            }
        }
        return levels;
    }
}
