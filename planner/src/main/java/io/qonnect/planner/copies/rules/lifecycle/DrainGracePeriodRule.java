package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.DrainGrace;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.facts.UnfinishedWork;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Retires a replaced (Draining) copy after its grace period ({@link DrainGrace}). A copy also stays until its CronJobs
 * are handed over and their Jobs have ended, and so do the copies that it calls.
 */
public final class DrainGracePeriodRule {
    private final DecisionDraft draft;
    private final DrainGrace grace;
    private final UnfinishedWork work;

    private DrainGracePeriodRule(DecisionDraft draft) {
        this.draft = draft;
        this.grace = new DrainGrace(draft);
        this.work = new UnfinishedWork(draft);
    }

    public static void apply(DecisionDraft draft) {
        DrainGracePeriodRule rule = new DrainGracePeriodRule(draft);

        draft.all().forEach(rule::retireWhenOver);
    }

    private void retireWhenOver(CopyDraft copy) {
        if (grace.isOver(copy)
                && !Entries.isStillNeeded(draft, copy)
                && !hasOnlyAddress(copy)
                && !isNeededByJobs(copy)) {
            copy.transitionTo(CopyState.Retired, "its successor was Available without a break for its grace");
            draft.addCause(
                    DecisionCause.Deadline, "the grace of " + copy.component + " in " + copy.cluster + " is over");
        }
    }

    /** Whether users still reach the copy at an address, while its successor has none. */
    private boolean hasOnlyAddress(CopyDraft copy) {
        CopyDraft successor = draft.targetCopy(copy.slot());
        return successor != null
                && ComponentData.hasData(draft, copy)
                && RecentState.mayStillServe(draft, copy)
                && RecentState.missingAddress(draft, copy, successor).isPresent();
    }

    /**
     * Whether a copy is still needed for unfinished Jobs or CronJobs: its own, or those of a Draining copy that calls
     * it directly or indirectly.
     */
    private boolean isNeededByJobs(CopyDraft copy) {
        Set<CopyDraft> visited = new HashSet<>();
        Deque<CopyDraft> next = new ArrayDeque<>(List.of(copy));
        while (!next.isEmpty()) {
            CopyDraft called = next.pop();
            if (visited.contains(called)) {
                continue;
            }
            if (work.hasWork(called)) {
                return true;
            }
            visited.add(called);
            draft.all().stream()
                    .filter(caller -> caller.is(CopyState.Draining) && caller.isBoundTo(called))
                    .forEach(next::add);
        }
        return false;
    }
}
