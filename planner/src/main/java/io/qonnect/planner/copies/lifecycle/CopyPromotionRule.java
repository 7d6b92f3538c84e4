package io.qonnect.planner.copies.lifecycle;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ObservedCopy;
import io.qonnect.planner.copies.draft.PlanningInput;
import io.qonnect.planner.copies.entry.EntryPointPlacementRule;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.failure.CopyDeadlineRule;

/**
 * Decides when a Preparing copy may serve. If no other copy of the component works, the new copy need not wait. To
 * replace a working copy, the new copy must first be Available without interruption for a while, because a program may
 * start and crash a moment later. The new copy must also have all network paths of the old copy
 * ({@link CallReadinessRule}).
 */
public final class CopyPromotionRule {
    private CopyPromotionRule() {}

    static boolean isDue(DecisionDraft draft, CopyDraft copy) {
        boolean needed = isNeededAtOnce(draft, copy);
        // Delay the takeover while a new application version that moves objects between components waits for its score
        // sheet. The check of network paths uses the newest version, which does not match the running copies yet.
        boolean regroups = draft.input.waitsForSheet()
                && draft.objects.all().stream()
                        .anyMatch(
                                entry -> !draft.objects.objectsToHandOver(entry).isEmpty());
        boolean lasted = !regroups
                && draft.isTarget(copy)
                && draft.hasBeenAvailableFor(copy, draft.input.limits().steadyFor());
        return needed || (lasted && hasAllPaths(draft, copy));
    }

    /**
     * Whether no other copy works. An old copy that has only just failed may recover, so the new copy is then needed only if it has all paths.
     */
    private static boolean isNeededAtOnce(DecisionDraft draft, CopyDraft copy) {
        return hasNoWorkingAlternative(draft, copy)
                && (!hasRecoverableAlternative(draft, copy) || hasAllPaths(draft, copy));
    }

    private static boolean hasAllPaths(DecisionDraft draft, CopyDraft copy) {
        return EntryPointPlacementRule.mayTakeOver(draft, copy) && CallReadinessRule.mayTakeOver(draft, copy);
    }

    private static boolean hasRecoverableAlternative(DecisionDraft draft, CopyDraft copy) {
        return draft.copiesOf(copy.component).stream()
                .anyMatch(other -> other != copy && RecentState.mayStillServe(draft, other));
    }

    /**
     * Whether a Preparing copy is already in use, so that it must keep running even if another cluster is chosen. Its
     * pods must answer requests, and either no other copy works or a serving component calls this copy.
     */
    public static boolean mustKeepRunning(DecisionDraft draft, CopyDraft copy) {
        if (!answers(draft, copy)) {
            return false;
        }
        return isNeededAtOnce(draft, copy)
                || draft.all().stream()
                        .anyMatch(
                                c -> c.is(CopyState.Serving) && CopyDeadlineRule.boundTo(c, copy) && answers(draft, c));
    }

    /**
     * Lets a Preparing copy serve although it has not been Available for long enough. The copy is later replaced by its
     * successor in a normal move.
     */
    public static void promoteToServing(DecisionDraft draft, CopyDraft copy) {
        copy.transitionTo(
                CopyState.Serving, "its pods answer, and no other copy does until its successor is Available");
        draft.addCause(DecisionCause.CopyReported, copy.component + " answers in " + copy.cluster);
    }

    /**
     * Whether a copy's last report, even on an earlier command, shows pods that answer requests. Ready pods are enough,
     * because old pods keep answering during a roll-out, and an agent reports Available only some time after the pods
     * are ready.
     */
    private static boolean answers(DecisionDraft draft, CopyDraft copy) {
        PlanningInput input = draft.input;
        ObservedCopy last =
                input.facts().observed(copy.cluster, input.application().component(copy.component));
        if (copy.before == null || last == null || !draft.reachable(copy) || last.condition() == CopyCondition.Gone) {
            return false;
        }
        boolean replicasUnreported = last.wanted() == 0 && copy.before.wasAvailable();
        return last.condition() == CopyCondition.Available || last.ready() > 0 || replicasUnreported;
    }

    /**
     * Whether a Serving or Draining copy has the component's data and answers requests. It answers if the report on its
     * latest command says Available or shows ready pods. Until that report arrives, it counts as answering if it was
     * Available before the command.
     */
    static boolean works(DecisionDraft draft, CopyDraft copy) {
        return ComponentData.hasData(draft, copy) && worksWithAnyData(draft, copy);
    }

    /**
     * Whether no other copy of the component works. If the given copy has the component's data, other copies without
     * the data are ignored.
     */
    private static boolean hasNoWorkingAlternative(DecisionDraft draft, CopyDraft copy) {
        boolean hasData = ComponentData.hasData(draft, copy);
        return draft.copiesOf(copy.component).stream()
                .noneMatch(other -> other != copy && (hasData ? works(draft, other) : worksWithAnyData(draft, other)));
    }

    private static boolean worksWithAnyData(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        boolean serves = copy.is(CopyState.Serving) || copy.is(CopyState.Draining);
        if (before == null || copy.changed() || !serves || !draft.hasHeartbeats(copy)) {
            return false;
        }
        ObservedCopy observed = draft.input.seen(before);
        return observed == null
                ? before.wasAvailable()
                : observed.condition() == CopyCondition.Available || observed.ready() > 0;
    }
}
