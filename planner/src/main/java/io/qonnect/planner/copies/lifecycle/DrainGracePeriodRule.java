package io.qonnect.planner.copies.lifecycle;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.entry.EntryPointOverlapRule;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.failure.CopyDeadlineRule;
import io.qonnect.planner.copies.jobs.CronJobRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Retires a replaced (Draining) copy after its grace period, once another copy has been Available without interruption
 * for a grace period too. This rule runs after the rules that may put the copy back into use.
 *
 * <p>A component drains longer than its callers: if a frontend and its backend move together, the old frontend needs
 * the old backend for its last requests. A copy also stays until its CronJobs are handed over and their Jobs have
 * ended, and so do the copies that it calls.
 */
public final class DrainGracePeriodRule {
    /**
     * Maximum number of callers in a call chain that extend a component's grace period. The limit also ends the count
     * if components call each other in a cycle.
     */
    private static final int MAX_LEVELS = 4;

    private final DecisionDraft draft;
    private final Map<String, Integer> levels;
    private final CronJobRule cronJobRule;

    private DrainGracePeriodRule(DecisionDraft draft) {
        this.draft = draft;
        this.levels = levels(draft);
        this.cronJobRule = new CronJobRule(draft);
    }

    public static void apply(DecisionDraft draft) {
        DrainGracePeriodRule rule = new DrainGracePeriodRule(draft);
        rule.cronJobRule.apply(rule::isOver);
        draft.all().forEach(rule::retireWhenOver);
    }

    private void retireWhenOver(CopyDraft copy) {
        if (isOver(copy)
                && !EntryPointOverlapRule.isStillNeeded(draft, copy)
                && !hasOnlyAddress(copy)
                && !isNeededByJobs(copy, new HashSet<>())) {
            copy.transitionTo(CopyState.Retired, "its successor was Available without a break for its grace");
            draft.addCause(
                    DecisionCause.Deadline, "the grace of " + copy.component + " in " + copy.cluster + " is over");
        }
    }

    /** Whether users still reach the copy at an address, while its successor has none. */
    private boolean hasOnlyAddress(CopyDraft copy) {
        CopyDraft successor = draft.targetCopy(copy.component);
        return successor != null
                && ComponentData.hasData(draft, copy)
                && RecentState.mayStillServe(draft, copy)
                && RecentState.missingAddress(draft, copy, successor).isPresent();
    }

    private boolean isOver(CopyDraft copy) {
        Copy before = copy.before;
        boolean drains = before != null && before.state() == CopyState.Draining && copy.is(CopyState.Draining);
        if (before == null || !drains || !hasSuccessor(copy)) {
            return false;
        }
        long over = draft.input.clocks().since(before) + grace(copy.component);
        if (draft.input.facts().nanos() < over) {
            draft.wakeAt(over);
            return false;
        }
        return true;
    }

    /**
     * Whether a copy is still needed for unfinished Jobs or CronJobs: its own, or those of a Draining copy that calls
     * it directly or indirectly.
     */
    private boolean isNeededByJobs(CopyDraft copy, Set<CopyDraft> visited) {
        return visited.add(copy)
                && (cronJobRule.hasWork(copy)
                        || draft.all().stream()
                                .filter(consumer ->
                                        consumer.is(CopyState.Draining) && CopyDeadlineRule.boundTo(consumer, copy))
                                .anyMatch(consumer -> isNeededByJobs(consumer, visited)));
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
        return draft.copiesOf(old.component).stream()
                .anyMatch(c -> c.is(CopyState.Serving) && draft.hasBeenAvailableFor(c, grace));
    }

    /**
     * Returns each component's depth in the longest call chain that leads to it. If web calls api and api calls db, api
     * has 1, db has 2, and web is absent.
     */
    private static Map<String, Integer> levels(DecisionDraft draft) {
        Map<String, Integer> levels = new HashMap<>();
        if (draft.input.wish().deleted()) {
            return levels;
        }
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
