package io.qonnect.planner.copies;

import io.qonnect.kb.decision.Binding;
import io.qonnect.kb.decision.Choice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds serving copies that broke, have no replacement, and are not repaired by their cluster. The placement that
 * follows prefers the previous cluster of the component, then the next best one.
 *
 * <p>A copy with some ready pods stays, because it still answers. A copy also stays if its cluster only rejected the
 * newest wish, because its old pods may still run; and if one of its providers is or was just unhealthy, because the
 * provider is then the likely cause.
 */
final class BrokenCopyRule {
    private BrokenCopyRule() {}

    static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            Copy before = copy.before;
            if (before == null
                    || !stands(draft, copy)
                    || copy.generation < draft.input.wish().generation()) {
                continue;
            }
            String why = lasting(draft, before);
            if (why != null && providersAreWell(draft, copy, before)) {
                draft.relapses.put(copy.component, why);
            }
        }
    }

    /** Whether the copy is the only one of its component, on a cluster with heartbeats. */
    private static boolean stands(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Serving)
                && !copy.changed()
                && draft.isTarget(copy)
                && draft.heard(copy)
                && !draft.isDone(copy.component)
                && !ApplicationFault.is(draft, copy)
                && !draft.exhausted(copy.component)
                && !ClaimRule.isTied(draft, copy.component)
                && !draft.serves(copy.component);
    }

    /** Returns why the copy is broken if that has lasted too long for its cluster to repair it; null otherwise. */
    private static @Nullable String lasting(DecisionDraft draft, Copy copy) {
        ObservedCopy seen = draft.input.seen(copy);
        if (seen == null
                || !seen.present()
                || seen.wanted() == 0
                || seen.ready() > 0
                || seen.condition() == CopyCondition.Available) {
            return null;
        }
        String failed = draft.input.failing(copy);
        String crashed = cameLately(draft, copy) ? draft.input.broken(copy) : null;
        long patience = draft.input.limits().progressDeadline();
        long over = crashed != null
                ? seen.history().since() + patience / 4
                : failed != null ? seen.history().since() + patience : draft.input.lateAt(copy);
        if (draft.input.facts().nanos() < over) {
            draft.wakeAt(over);
            return null;
        }
        return failed != null ? failed : crashed;
    }

    /**
     * Whether the copy was recently moved here from a cluster on which it did not fail. The move is then the likely
     * cause, and the cluster gets less time to repair the copy.
     */
    private static boolean cameLately(DecisionDraft draft, Copy copy) {
        Choice choice = draft.choices.get(copy.component());
        String previous = choice == null ? null : choice.previous();
        long lately = draft.input.clocks().placedSince(copy.component())
                + draft.input.limits().startDeadline();
        return previous != null
                && !previous.equals(copy.cluster())
                && !draft.failuresOf(copy.component()).containsKey(previous)
                && draft.input.facts().nanos() < lately;
    }

    /**
     * Whether all providers were healthy when the consumer began to fail, and are healthy now or have been for long
     * enough that the consumer could recover.
     */
    private static boolean providersAreWell(DecisionDraft draft, CopyDraft consumer, Copy before) {
        ObservedCopy seen = draft.input.seen(before);
        long patience = draft.input.limits().progressDeadline();
        for (Binding binding : consumer.bindings) {
            CopyDraft provider = draft.copy(binding.provider(), binding.cluster());
            if (provider == null || leadsTo(draft, provider, consumer, new HashSet<>())) {
                continue;
            }
            if (!provider.state.runs()) {
                return false; // the provider was just given up: the consumer gets a new binding, which may repair it
            }
            Long well = provider.before == null ? null : draft.input.availableSince(provider.before);
            boolean wasWell =
                    well != null && seen != null && well <= seen.history().since();
            if (!wasWell && !draft.hasLasted(provider, patience)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether one copy uses another, directly or indirectly. Copies that depend on each other do not wait for each
     * other.
     */
    private static boolean leadsTo(DecisionDraft draft, CopyDraft from, CopyDraft to, Set<CopyDraft> seen) {
        for (Binding binding : from.bindings) {
            CopyDraft next = draft.copy(binding.provider(), binding.cluster());
            if (next != null && (next == to || (seen.add(next) && leadsTo(draft, next, to, seen)))) {
                return true;
            }
        }
        return false;
    }
}
