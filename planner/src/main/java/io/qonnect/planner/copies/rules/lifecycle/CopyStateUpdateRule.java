package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.Fences;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.facts.TakeoverReadiness;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.qos.explain.PlacementExplainer;
import java.util.List;

/** Changes the state of copies according to reports and to the liveness of clusters. */
public final class CopyStateUpdateRule {
    private CopyStateUpdateRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (copy.is(CopyState.Retired)) {
                forgetIfGone(draft, copy);
            } else if (copy.slot().isSite() || Sites.becomesSite(draft, copy)) {
                updateSite(draft, copy);
            } else if (!draft.input.wish().deleted()) {
                update(draft, copy);
            }
        }
    }

    /** Lets the copy of a site serve. A site keeps its state while it is offline, since no other cluster could replace it. */
    private static void updateSite(DecisionDraft draft, CopyDraft copy) {
        // a copy that joins a numbered slot may replace others there, so it must prove itself as in a move
        if (copy.is(CopyState.Preparing)
                && draft.isConfirmed(copy)
                && !Sites.joinsNumberedSlot(draft, copy)
                && Sites.mayRecordReport(draft, copy)) {
            markServing(draft, copy);
        }
    }

    private static void markServing(DecisionDraft draft, CopyDraft copy) {
        copy.transitionTo(CopyState.Serving, "it has become available");
        draft.addCause(DecisionCause.CopyReported, copy.component + " is Available in " + copy.cluster);
    }

    private static void update(DecisionDraft draft, CopyDraft copy) {
        restartIfFenced(draft, copy);
        switch (copy.state()) {
            case Preparing -> updatePreparing(draft, copy);
            case Serving -> updateServing(draft, copy);
            case Stranded -> updateStranded(draft, copy);
            case Retired, Draining, UNKNOWN -> {}
        }
    }

    private static void updatePreparing(DecisionDraft draft, CopyDraft copy) {
        if (draft.input.lostFor(copy.cluster, 0)) {
            if (draft.isIndispensable(copy)) {
                copy.transitionTo(CopyState.Stranded, copy.cluster + " is lost");
            } else {
                copy.transitionTo(CopyState.Retired, copy.cluster + " was lost before it was Available");
            }
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is lost");
        } else if (draft.isConfirmed(copy) && TakeoverReadiness.isDue(draft, copy)) {
            markServing(draft, copy);
        } else if (copy.claims()
                && draft.input.newGeneration()
                && draft.input.usableSheet() != null
                && TakeoverReadiness.mustKeepRunning(draft, copy)) {
            // the copy answers requests, so users may have written data; let the copy serve, so that the newest
            // wish does not abandon that data
            draft.promoteToServing(copy);
        }
    }

    private static void updateServing(DecisionDraft draft, CopyDraft copy) {
        long toleration = draft.input.toleration();
        if (draft.input.lostFor(copy.cluster, toleration)) {
            copy.transitionTo(CopyState.Stranded, copy.cluster + " is lost");
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is lost");
        } else if (draft.input.lostFor(copy.cluster, 0)) {
            draft.triggers.wakeAt(draft.input.facts().stateSince(copy.cluster) + toleration);
        }
    }

    /**
     * Lets a copy whose cluster was lost serve again, if it is reported Available before a working replacement serves.
     */
    private static void updateStranded(DecisionDraft draft, CopyDraft copy) {
        CopyDraft target = draft.targetCopy(copy.slot());
        boolean replaced = target != null && target != copy && target.is(CopyState.Serving) && !draft.isFailing(target);
        if (!replaced && ComponentData.hasData(draft, copy) && draft.isConfirmed(copy)) {
            String why = copy.cluster + " returned before a replacement was Available";
            copy.transitionTo(CopyState.Serving, why);
            draft.chooseCluster(
                    copy.slot(),
                    copy.cluster,
                    0,
                    List.of(PlacementExplainer.head(copy.component, copy.cluster) + "it goes back because " + why
                            + "."));
            draft.addCause(
                    DecisionCause.ClusterReturned, copy.cluster + " returned with " + copy.component + " Available");
        } else if (draft.input.spec().isExclusive()) {
            updateStrandedExclusive(draft, copy);
        }
    }

    private static void forgetIfGone(DecisionDraft draft, CopyDraft copy) {
        if (draft.input.facts().forgotten(copy.cluster)) {
            draft.forget(copy);
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is gone for good");
        } else if (copy.before != null
                && copy.dataTask() == null
                && draft.input.gone(copy.before)
                && Sites.mayRecordReport(draft, copy)) {
            draft.forget(copy);
            recordKeptClaims(draft, copy);
            draft.addCause(DecisionCause.CopyReported, copy.component + " is gone from " + copy.cluster);
        }
    }

    /**
     * Records the volume claims that a stopped copy left in its cluster, so that they can be reused or deleted later.
     *
     * <p>Nothing is recorded for a deleted component, because any claims that survive the deletion belong to somebody
     * else. Nothing is recorded for a copy that was found running without a component either. Its claims may have been
     * restored from a backup, and the planner would delete recorded claims that no wish names.
     */
    private static void recordKeptClaims(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        boolean others = before == null || before.permanent() || before.stray();
        ObservedCopy observed = before == null || others ? null : draft.input.seen(before);
        String claims = observed == null ? null : observed.kept();
        if (claims != null) {
            draft.data.keep(new RetainedVolumeClaims(copy.component, copy.cluster, claims));
        }
    }

    /**
     * Retires a copy in a Lost cluster once that cluster's watchdog has certainly stopped its pods. If the cluster
     * returns first and reports the copy as not Available, the copy becomes Preparing. If the cluster was removed for
     * good, the copy is dropped.
     */
    private static void updateStrandedExclusive(DecisionDraft draft, CopyDraft copy) {
        if (Entries.isKept(draft, copy)) {
            return; // keep an entry: it has no pods to stop, and retiring it would lose its address
        }
        if (draft.input.facts().forgotten(copy.cluster)) {
            draft.forget(copy);
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is gone for good");
        } else if (draft.hasHeartbeats(copy)) {
            Copy before = copy.before;
            ObservedCopy observed = before == null ? null : draft.input.seen(before);
            if (observed != null && observed.present() && observed.condition() != CopyCondition.Available) {
                copy.transitionTo(CopyState.Preparing, copy.cluster + " returned, and it is not Available there");
                draft.addCause(DecisionCause.ClusterReturned, copy.cluster + " returned");
            }
        } else if (Fences.isCertainlyStopped(draft, copy)) {
            String why = "the watchdog of " + copy.cluster + " has surely stopped it";
            copy.transitionTo(CopyState.Retired, why);
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is lost, and " + why);
        }
    }

    /**
     * Restarts a copy that the cluster's watchdog stopped while the agent was silent, once heartbeats arrive again. The
     * restart needs a new command, because a command from before the silence must not start the copy.
     */
    private static void restartIfFenced(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        ObservedCopy observed = before == null || !copy.state().runs() ? null : draft.input.seen(before);
        if (observed != null && observed.condition() == CopyCondition.Fenced && draft.hasHeartbeats(copy)) {
            copy.restart(copy.cluster + " had stopped it while its agent was not heard");
            draft.addCause(
                    DecisionCause.ClusterReturned,
                    copy.component + " was stopped in " + copy.cluster + " and starts again");
        }
    }
}
