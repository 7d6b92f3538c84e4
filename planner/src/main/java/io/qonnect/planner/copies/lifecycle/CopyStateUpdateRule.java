package io.qonnect.planner.copies.lifecycle;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.planner.copies.data.ObjectHandoverCheck;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ObservedCopy;
import io.qonnect.planner.copies.exclusive.ExclusiveComponentRule;
import io.qonnect.planner.copies.facts.ComponentData;
import java.util.List;

/** Changes the state of copies according to reports and to the liveness of clusters. */
public final class CopyStateUpdateRule {
    private CopyStateUpdateRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            ExclusiveComponentRule.fenced(draft, copy);
            switch (copy.state) {
                case Preparing -> preparing(draft, copy);
                case Serving -> serving(draft, copy);
                case Stranded -> stranded(draft, copy);
                case Retired -> retired(draft, copy);
                case Draining, UNKNOWN -> {}
            }
        }
    }

    /**
     * Removes Retired copies from the decision once they are reported gone or their cluster is removed for good. Used
     * instead of {@link #apply} for a deleted application.
     */
    public static void retired(DecisionDraft draft) {
        draft.all().stream().filter(c -> c.is(CopyState.Retired)).forEach(c -> retired(draft, c));
    }

    private static void preparing(DecisionDraft draft, CopyDraft copy) {
        if (draft.input.lostFor(copy.cluster, 0)) {
            if (ObjectHandoverCheck.isIndispensable(draft, copy)) {
                copy.transitionTo(CopyState.Stranded, copy.cluster + " is Lost");
            } else {
                copy.transitionTo(CopyState.Retired, copy.cluster + " was lost before it was Available");
            }
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is Lost");
        } else if (draft.confirmed(copy) && CopyPromotionRule.isDue(draft, copy)) {
            copy.transitionTo(CopyState.Serving, "Available in " + copy.cluster);
            draft.addCause(DecisionCause.CopyReported, copy.component + " is Available in " + copy.cluster);
        } else if (copy.claims
                && draft.input.newGeneration()
                && draft.input.usableSheet() != null
                && CopyPromotionRule.mustKeepRunning(draft, copy)) {
            // the copy answers requests, so users may have written data; let the copy serve, so that the newest
            // application version does not abandon that data
            CopyPromotionRule.promoteToServing(draft, copy);
        }
    }

    private static void serving(DecisionDraft draft, CopyDraft copy) {
        long toleration = draft.input.toleration();
        if (draft.input.lostFor(copy.cluster, toleration)) {
            copy.transitionTo(CopyState.Stranded, copy.cluster + " is Lost");
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is Lost");
        } else if (draft.input.lostFor(copy.cluster, 0)) {
            draft.wakeAt(draft.input.facts().stateSince(copy.cluster) + toleration);
        }
    }

    /**
     * Lets a copy whose cluster was lost serve again, if it is reported Available before a working replacement serves.
     */
    private static void stranded(DecisionDraft draft, CopyDraft copy) {
        CopyDraft target = draft.targetCopy(copy.component);
        boolean replaced = target != null && target != copy && target.is(CopyState.Serving) && !draft.failing(target);
        if (!replaced && ComponentData.hasData(draft, copy) && draft.confirmed(copy)) {
            String why = copy.cluster + " returned before a replacement was Available";
            copy.transitionTo(CopyState.Serving, why);
            draft.chooseCluster(
                    copy.component, copy.cluster, 0, List.of(copy.component + " -> " + copy.cluster + ": " + why));
            draft.addCause(
                    DecisionCause.ClusterReturned, copy.cluster + " returned with " + copy.component + " Available");
        } else if (draft.input.spec().isExclusive()) {
            ExclusiveComponentRule.stranded(draft, copy);
        }
    }

    private static void retired(DecisionDraft draft, CopyDraft copy) {
        if (draft.input.facts().forgotten(copy.cluster)) {
            draft.forget(copy);
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is gone for good");
        } else if (copy.before != null && draft.input.gone(copy.before)) {
            draft.forget(copy);
            keep(draft, copy);
            draft.addCause(DecisionCause.CopyReported, copy.component + " is gone from " + copy.cluster);
        }
    }

    /**
     * Records the volume claims that a stopped copy left in its cluster, so that they can be reused or deleted later.
     *
     * <p>Nothing is recorded for a deleted component, because any claims that survive the deletion belong to somebody
     * else. Nothing is recorded for a copy that was found running without a component either. Its claims may have been
     * restored from a backup, and the planner would delete recorded claims that no application spec names.
     */
    private static void keep(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        boolean others = before == null || before.forGood() || before.stray();
        ObservedCopy observed = before == null || others ? null : draft.input.seen(before);
        String claims = observed == null ? null : observed.kept();
        if (claims != null) {
            draft.keep(new RetainedVolumeClaims(copy.component, copy.cluster, claims));
        }
    }
}
