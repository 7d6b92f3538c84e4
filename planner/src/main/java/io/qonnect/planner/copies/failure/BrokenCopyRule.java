package io.qonnect.planner.copies.failure;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ObservedCopy;
import io.qonnect.planner.copies.facts.ComponentData;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds serving copies that broke, have no replacement, and are not repaired by their cluster. Such a component is then
 * placed again, preferably in its previous cluster, else in the next best cluster.
 *
 * <p>A copy stays if it still has ready pods. It stays if its cluster only rejected the newest application version,
 * because the old pods may still run. It also stays if a component that it calls is or recently was unhealthy, because
 * that is the likely cause.
 */
public final class BrokenCopyRule {
    private BrokenCopyRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            Copy before = copy.before;
            if (before == null
                    || !isEligible(draft, copy)
                    || copy.generation < draft.input.wish().generation()) {
                continue;
            }
            String why = persistentFailure(draft, before);
            if (why != null && providersAreHealthy(draft, copy, before)) {
                draft.servingFailures.put(copy.component, why);
            }
        }
    }

    /**
     * Whether a copy is a candidate for replacement: it is Serving in its chosen cluster, but no serving copy of the
     * component is Available. A component is skipped if a move cannot help or is not allowed, for example because its
     * image is faulty or its volumes are in this cluster.
     */
    private static boolean isEligible(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Serving)
                && !copy.changed()
                && draft.isTarget(copy)
                && draft.hasHeartbeats(copy)
                && !draft.isDone(copy.component)
                && !ApplicationFaultDetector.isAtFault(draft, copy)
                && !draft.exhausted(copy.component)
                && !ComponentData.isTied(draft, copy.component)
                && !draft.serves(copy.component);
    }

    /**
     * Returns why the copy is broken, if it has been broken for longer than its cluster is given to repair it; null
     * otherwise.
     */
    private static @Nullable String persistentFailure(DecisionDraft draft, Copy copy) {
        ObservedCopy observed = draft.input.seen(copy);
        if (observed == null
                || !observed.present()
                || observed.wanted() == 0
                || observed.ready() > 0
                || observed.condition() == CopyCondition.Available) {
            return null;
        }
        String failed = draft.input.failing(copy);
        String crashed = wasRecentlyMoved(draft, copy) ? draft.input.broken(copy) : null;
        long progressDeadline = draft.input.limits().progressDeadline();
        long over = crashed != null
                ? observed.history().since() + progressDeadline / 4
                : failed != null ? observed.history().since() + progressDeadline : draft.input.lateAt(copy);
        if (draft.input.facts().nanos() < over) {
            draft.wakeAt(over);
            return null;
        }
        return failed != null ? failed : crashed;
    }

    /**
     * Whether the component recently moved to this copy's cluster from a cluster on which it did not fail. The move is
     * then the likely cause of the failure, and the new cluster gets less time to repair the copy.
     */
    private static boolean wasRecentlyMoved(DecisionDraft draft, Copy copy) {
        ClusterChoice choice = draft.choices.get(copy.component());
        String previous = choice == null ? null : choice.previous();
        long recentUntil = draft.input.clocks().placedSince(copy.component())
                + draft.input.limits().startDeadline();
        return previous != null
                && !previous.equals(copy.cluster())
                && !draft.failuresOf(copy.component()).containsKey(previous)
                && draft.input.facts().nanos() < recentUntil;
    }

    /**
     * Whether the components that a failing copy ({@code consumer}) calls can be ruled out as the cause. Each must have
     * been Available since before the failure began, or for long enough that the caller could have recovered.
     */
    private static boolean providersAreHealthy(DecisionDraft draft, CopyDraft consumer, Copy before) {
        ObservedCopy observed = draft.input.seen(before);
        long progressDeadline = draft.input.limits().progressDeadline();
        for (ProviderBinding binding : consumer.bindings) {
            CopyDraft provider = draft.copy(binding.provider(), binding.cluster());
            if (provider == null || dependsOn(draft, provider, consumer, new HashSet<>())) {
                continue;
            }
            if (!provider.state.runs()) {
                return false; // the called copy was just retired: a new address may repair the caller
            }
            Long availableSince = provider.before == null ? null : draft.input.availableSince(provider.before);
            boolean wasHealthy = availableSince != null
                    && observed != null
                    && availableSince <= observed.history().since();
            if (!wasHealthy && !draft.hasBeenAvailableFor(provider, progressDeadline)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether {@code from} calls {@code to}, directly or indirectly. Used to detect call cycles, in which broken copies
     * would wait forever for each other to recover.
     */
    private static boolean dependsOn(DecisionDraft draft, CopyDraft from, CopyDraft to, Set<CopyDraft> seen) {
        for (ProviderBinding binding : from.bindings) {
            CopyDraft next = draft.copy(binding.provider(), binding.cluster());
            if (next != null && (next == to || (seen.add(next) && dependsOn(draft, next, to, seen)))) {
                return true;
            }
        }
        return false;
    }
}
